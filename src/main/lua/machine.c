/*
 * The WebAssembly module that runs Lua programs: its allocator and the exports that docs/program.md lists. The API that programs see
 * is in ao.lua and amount.lua, which the build embeds through prelude.h.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "lauxlib.h"
#include "libraries.h"
#include "lua.h"
#include "lualib.h"
#include "prelude.h"

#define EXPORT(name) __attribute__((export_name(name)))

static lua_State *lua;

/* ---- Memory ---- */

/*
 * Small blocks are taken from the block of their size that was freed last, so that a message changes few pages: each changed page
 * is copied and hashed.
 */
enum { STEP = 16, SMALL = 512, CHUNK = 64 * 1024 };

typedef struct Free {
  struct Free *next;
} Free;

static Free *freed[SMALL / STEP + 1];
static char *chunk;
static size_t left;

static void *take(size_t size) {
  size_t kind = (size + STEP - 1) / STEP;
  Free *first = freed[kind];
  if (first != NULL) {
    freed[kind] = first->next;
    return first;
  }
  size = kind * STEP;
  if (left < size) {
    chunk = malloc(CHUNK);
    if (chunk == NULL) {
      left = 0;
      return NULL;
    }
    left = CHUNK;
  }
  void *block = chunk;
  chunk += size;
  left -= size;
  return block;
}

static void give(void *block, size_t size) {
  size_t kind = (size + STEP - 1) / STEP;
  Free *first = block;
  first->next = freed[kind];
  freed[kind] = first;
}

static void *allocate(void *unused, void *block, size_t before, size_t size) {
  (void)unused;
  if (block == NULL) {
    before = 0;
  }
  if (before > SMALL && size > SMALL) {
    return realloc(block, size);
  }
  void *fresh = size == 0 ? NULL : size <= SMALL ? take(size) : malloc(size);
  if (block != NULL) {
    if (fresh != NULL) {
      memcpy(fresh, block, before < size ? before : size);
    } else if (size > 0) {
      return NULL;
    }
    if (before > SMALL) {
      free(block);
    } else if (before > 0) {
      give(block, before);
    }
  }
  return fresh;
}

/* ---- What the host calls ---- */

EXPORT("alloc") void *alloc(uint32_t size) { return malloc(size == 0 ? 1 : size); }

/* Compiled by the first require, so that other programs pay no gas for it. */
static int open_amount(lua_State *L) {
  if (luaL_loadbuffer(L, (const char *)amount_source, sizeof amount_source, "=amount") != LUA_OK) {
    return lua_error(L);
  }
  lua_call(L, 0, 1);
  return 1;
}

static void fatal(void) { __builtin_trap(); }

EXPORT("start") void start(char *process, uint32_t size) {
  static const luaL_Reg libraries[] = {{"_G", luaopen_base},       {"coroutine", luaopen_coroutine},
                                       {"table", luaopen_table},   {"string", luaopen_string},
                                       {"math", luaopen_math},     {"utf8", luaopen_utf8},
                                       {"debug", luaopen_debug},   {"json", open_json},
                                       {"os", open_calendar},      {"package", luaopen_package},
                                       {NULL, NULL}};
  lua = lua_newstate(allocate, NULL);
  if (lua == NULL) {
    fatal();
  }
  /* To look for garbage changes every page: seldom, and then at once. */
  lua_gc(lua, LUA_GCSETPAUSE, 400);
  lua_gc(lua, LUA_GCSETSTEPMUL, 100000);
  for (const luaL_Reg *library = libraries; library->func != NULL; library++) {
    luaL_requiref(lua, library->name, library->func, 1);
    lua_pop(lua, 1);
  }
  luaL_getsubtable(lua, LUA_REGISTRYINDEX, LUA_PRELOAD_TABLE);
  lua_pushcfunction(lua, open_amount);
  lua_setfield(lua, -2, "amount");
  lua_pop(lua, 1);
  if (luaL_loadbuffer(lua, (const char *)ao_source, sizeof ao_source, "=ao") != LUA_OK) {
    fatal();
  }
  lua_pushlstring(lua, process, size);
  free(process);
  /* The prelude returns two functions, which stay on the stack: one answers a message, one writes an error as an answer. */
  if (lua_pcall(lua, 1, 2, 0) != LUA_OK || !lua_isfunction(lua, -1)) {
    fatal();
  }
}

static uint64_t reply(const char *text, size_t size) {
  static char *last;
  free(last);
  last = malloc(size + 1);
  if (last == NULL) {
    fatal();
  }
  memcpy(last, text, size);
  return (uint64_t)(uintptr_t)last << 32 | size;
}

EXPORT("handle") uint64_t handle(char *message, uint32_t size) {
  size_t length;
  lua_settop(lua, 2);
  lua_pushvalue(lua, 1);
  lua_pushlstring(lua, message, size);
  free(message);
  reset_json();
  if (lua_pcall(lua, 1, 1, 0) != LUA_OK) {
    lua_pushvalue(lua, 2);
    lua_insert(lua, -2);
    if (lua_pcall(lua, 1, 1, 0) != LUA_OK) {
      static const char unknown[] = "{\"Error\":\"not enough memory, or an error that cannot be shown\"}";
      return reply(unknown, sizeof unknown - 1);
    }
  }
  const char *text = lua_tolstring(lua, -1, &length);
  return text == NULL ? reply("{}", 2) : reply(text, length);
}
