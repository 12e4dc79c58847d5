/*
 * The library "json" (RFC 8259). It converts a value completely or raises an error (PROG-23).
 *
 * A Lua table cannot hold nil. In an array, null becomes json.null, so that # and ipairs see every element. In an object it reads as
 * nil, so that "if object.flag" is false, and a weak table remembers the name for json.encode. That table also tells {} from [].
 */
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lauxlib.h"
#include "libraries.h"

/* Maps each decoded object that is empty or has null members to the set of those members' names. */
#define NULL_MEMBERS lua_upvalueindex(1)

enum { MOST_DEPTH = 100, FEW = 16, MAX_NUMBER = 200, DOUBLE_DIGITS = 17 };

typedef struct {
  lua_State *L;
  const char *at;
  const char *end;
  int depth;
} Reader;

static int broken(Reader *in, const char *what) { return luaL_error(in->L, "JSON: %s", what); }

static void skip(Reader *in) {
  while (in->at < in->end && (*in->at == ' ' || *in->at == '\t' || *in->at == '\n' || *in->at == '\r')) {
    in->at++;
  }
}

static unsigned hex4(Reader *in) {
  unsigned value = 0;
  if (in->end - in->at < 4) {
    broken(in, "an escape ends early");
  }
  for (int i = 0; i < 4; i++) {
    char c = *in->at++;
    unsigned digit = c >= '0' && c <= '9'   ? (unsigned)(c - '0')
                     : c >= 'a' && c <= 'f' ? (unsigned)(c - 'a' + 10)
                     : c >= 'A' && c <= 'F' ? (unsigned)(c - 'A' + 10)
                                            : 16u;
    if (digit == 16) {
      broken(in, "an escape has no hexadecimal digits");
    }
    value = value << 4 | digit;
  }
  return value;
}

static void add_utf8(luaL_Buffer *out, unsigned c) {
  if (c < 0x80) {
    luaL_addchar(out, (char)c);
  } else if (c < 0x800) {
    luaL_addchar(out, (char)(0xc0 | c >> 6));
    luaL_addchar(out, (char)(0x80 | (c & 0x3f)));
  } else if (c < 0x10000) {
    luaL_addchar(out, (char)(0xe0 | c >> 12));
    luaL_addchar(out, (char)(0x80 | (c >> 6 & 0x3f)));
    luaL_addchar(out, (char)(0x80 | (c & 0x3f)));
  } else {
    luaL_addchar(out, (char)(0xf0 | c >> 18));
    luaL_addchar(out, (char)(0x80 | (c >> 12 & 0x3f)));
    luaL_addchar(out, (char)(0x80 | (c >> 6 & 0x3f)));
    luaL_addchar(out, (char)(0x80 | (c & 0x3f)));
  }
}

static void read_string(Reader *in) {
  luaL_Buffer out;
  const char *from = ++in->at;
  while (in->at < in->end && *in->at != '"' && *in->at != '\\' && (unsigned char)*in->at >= ' ') {
    in->at++;
  }
  if (in->at < in->end && *in->at == '"') {
    lua_pushlstring(in->L, from, (size_t)(in->at++ - from));
    return;
  }
  luaL_buffinit(in->L, &out);
  luaL_addlstring(&out, from, (size_t)(in->at - from));
  while (in->at < in->end && *in->at != '"') {
    char c = *in->at++;
    if ((unsigned char)c < ' ') {
      broken(in, "a string has a control character that is not escaped");
    }
    if (c != '\\') {
      luaL_addchar(&out, c);
      continue;
    }
    if (in->at == in->end) {
      break;
    }
    c = *in->at++;
    switch (c) {
      case 'b': luaL_addchar(&out, '\b'); break;
      case 'f': luaL_addchar(&out, '\f'); break;
      case 'n': luaL_addchar(&out, '\n'); break;
      case 'r': luaL_addchar(&out, '\r'); break;
      case 't': luaL_addchar(&out, '\t'); break;
      case 'u': {
        unsigned code = hex4(in);
        if (code >= 0xd800 && code < 0xdc00 && in->end - in->at >= 6 && in->at[0] == '\\' && in->at[1] == 'u') {
          in->at += 2;
          unsigned low = hex4(in);
          if (low >= 0xdc00 && low < 0xe000) {
            code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
          }
        }
        if (code >= 0xd800 && code < 0xe000) {
          broken(in, "a string has an unpaired surrogate");
        }
        add_utf8(&out, code);
        break;
      }
      case '"':
      case '/':
      case '\\': luaL_addchar(&out, c); break;
      default: broken(in, "a string has an unknown escape");
    }
  }
  if (in->at == in->end) {
    broken(in, "a text does not end");
  }
  in->at++;
  luaL_pushresult(&out);
}

static int word(Reader *in, const char *text) {
  size_t size = strlen(text);
  if ((size_t)(in->end - in->at) < size || memcmp(in->at, text, size) != 0) {
    return 0;
  }
  in->at += size;
  return 1;
}

static void read_value(Reader *in);

/* Moves the null members of the object on top of the stack to NULL_MEMBERS. */
static void hide_nulls(lua_State *L) {
  int object = lua_gettop(L);
  lua_pushvalue(L, object);
  lua_newtable(L);
  for (lua_pushnil(L); lua_next(L, object) != 0; lua_pop(L, 1)) {
    if (lua_islightuserdata(L, -1)) {
      lua_pushvalue(L, -2);
      lua_pushboolean(L, 1);
      lua_rawset(L, object + 2);
      lua_pushvalue(L, -2);
      lua_pushnil(L);
      lua_rawset(L, object);
    }
  }
  lua_rawset(L, NULL_MEMBERS);
}

static void read_object(Reader *in) {
  int has_nulls = 0;
  in->at++;
  lua_newtable(in->L);
  skip(in);
  if (in->at < in->end && *in->at == '}') {
    in->at++;
    hide_nulls(in->L);
    return;
  }
  for (;;) {
    skip(in);
    if (in->at == in->end || *in->at != '"') {
      broken(in, "an object's name is no text");
    }
    read_string(in);
    lua_pushvalue(in->L, -1);
    if (lua_rawget(in->L, -3) != LUA_TNIL) {
      luaL_error(in->L, "JSON: an object has the name '%s' twice", lua_tostring(in->L, -2));
    }
    lua_pop(in->L, 1);
    skip(in);
    if (in->at == in->end || *in->at++ != ':') {
      broken(in, "a colon is missing");
    }
    read_value(in);
    has_nulls |= lua_islightuserdata(in->L, -1);
    lua_rawset(in->L, -3);
    skip(in);
    if (in->at < in->end && *in->at == ',') {
      in->at++;
    } else if (in->at < in->end && *in->at == '}') {
      in->at++;
      if (has_nulls) {
        hide_nulls(in->L);
      }
      return;
    } else {
      broken(in, "an object does not end");
    }
  }
}

static void read_array(Reader *in) {
  in->at++;
  lua_newtable(in->L);
  skip(in);
  if (in->at < in->end && *in->at == ']') {
    in->at++;
    return;
  }
  for (lua_Integer i = 1;; i++) {
    read_value(in);
    lua_rawseti(in->L, -2, i);
    skip(in);
    if (in->at < in->end && *in->at == ',') {
      in->at++;
    } else if (in->at < in->end && *in->at == ']') {
      in->at++;
      return;
    } else {
      broken(in, "an array does not end");
    }
  }
}

static int accept(Reader *in, char c) {
  int found = in->at < in->end && *in->at == c;
  in->at += found;
  return found;
}

static void read_digits(Reader *in) {
  const char *from = in->at;
  while (in->at < in->end && *in->at >= '0' && *in->at <= '9') {
    in->at++;
  }
  if (in->at == from) {
    broken(in, "a value or a digit is missing");
  }
}

/* Copies the digits of a number's mantissa without leading and trailing zeros, and counts them. */
static int significant(const char *number, char *digits) {
  int count = 0;
  for (; *number != '\0' && *number != 'e' && *number != 'E'; number++) {
    if (*number > '0' || (*number == '0' && count > 0)) {
      digits[count++] = *number;
    }
  }
  while (count > 0 && digits[count - 1] == '0') {
    count--;
  }
  digits[count] = '\0';
  return count;
}

/* Whether a float stands for its text. Writers of floats use up to 17 digits, and differ in the last one. */
static int keeps_digits(const char *text, double value) {
  char given[MAX_NUMBER], printed[MAX_NUMBER + FEW], kept[MAX_NUMBER];
  int count = significant(text, given);
  if (value == 0 || isinf(value)) {
    return count == 0;
  }
  if (count <= DOUBLE_DIGITS && (fabs(value) < 0x1p53 || strpbrk(text, "eE") != NULL)) {
    return 1;
  }
  snprintf(printed, sizeof printed, "%.*e", count - 1, value);
  significant(printed, kept);
  return strcmp(given, kept) == 0;
}

static void read_number(Reader *in) {
  char text[MAX_NUMBER];
  const char *from = in->at;
  accept(in, '-');
  if (!accept(in, '0')) {
    read_digits(in);
  }
  const char *integer_end = in->at;
  if (accept(in, '.')) {
    read_digits(in);
  }
  if (accept(in, 'e') || accept(in, 'E')) {
    if (!accept(in, '+')) {
      accept(in, '-');
    }
    read_digits(in);
  }
  size_t size = (size_t)(in->at - from);
  if (size >= sizeof text) {
    broken(in, "a number has too many digits; send it as a string");
  }
  memcpy(text, from, size);
  text[size] = '\0';
  lua_stringtonumber(in->L, text);
  if (in->at == integer_end ? !lua_isinteger(in->L, -1) : !keeps_digits(text, lua_tonumber(in->L, -1))) {
    luaL_error(in->L, "JSON: %s does not fit a 64-bit number; send it as a string", text);
  }
}

static void read_value(Reader *in) {
  if (++in->depth > MOST_DEPTH) {
    broken(in, "it is too deep");
  }
  luaL_checkstack(in->L, 8, "JSON");
  skip(in);
  if (in->at == in->end) {
    broken(in, "it ends early");
  }
  switch (*in->at) {
    case '{': read_object(in); break;
    case '[': read_array(in); break;
    case '"': read_string(in); break;
    default:
      if (word(in, "true")) {
        lua_pushboolean(in->L, 1);
      } else if (word(in, "false")) {
        lua_pushboolean(in->L, 0);
      } else if (word(in, "null")) {
        lua_pushlightuserdata(in->L, NULL);
      } else {
        read_number(in);
      }
  }
  in->depth--;
}

static int json_decode(lua_State *L) {
  size_t size;
  const char *text = luaL_checklstring(L, 1, &size);
  Reader in = {L, text, text + size, 0};
  lua_settop(L, 1);
  read_value(&in);
  skip(&in);
  if (in.at != in.end) {
    broken(&in, "something follows the value");
  }
  if (lua_islightuserdata(L, -1)) {
    lua_pushnil(L);
  }
  return 1;
}

/* A buffer of our own: Lua's keeps its content on the stack that we walk on. */
typedef struct {
  char *bytes;
  size_t size;
  size_t room;
} Text;

static Text written;

static void put(lua_State *L, const char *bytes, size_t size) {
  if (written.size + size > written.room) {
    size_t room = (written.size + size) * 2 + 1024;
    char *more = realloc(written.bytes, room);
    if (more == NULL) {
      luaL_error(L, "JSON: no memory is left");
    }
    written.bytes = more;
    written.room = room;
  }
  memcpy(written.bytes + written.size, bytes, size);
  written.size += size;
}

/* The number of continuation bytes of a UTF-8 character (RFC 3629). The zero that ends each Lua string stops the scan. */
static size_t continuation(lua_State *L, const unsigned char *bytes) {
  static const unsigned least[] = {0, 0x80, 0x800, 0x10000};
  size_t count = bytes[0] >= 0xf0 ? 3 : bytes[0] >= 0xe0 ? 2 : 1;
  unsigned code = bytes[0] & (0x7fu >> (count + 1));
  int valid = bytes[0] >= 0xc0 && bytes[0] < 0xf8;
  for (size_t i = 1; valid && i <= count; i++) {
    valid = (bytes[i] & 0xc0) == 0x80;
    code = code << 6 | (bytes[i] & 0x3f);
  }
  if (!valid || code < least[count] || code > 0x10ffff || (code >= 0xd800 && code < 0xe000)) {
    luaL_error(L, "JSON: a string is not UTF-8; write binary data in hex or base64");
  }
  return count;
}

static void write_string(lua_State *L, const char *text, size_t size) {
  static const char digits[] = "0123456789abcdef";
  size_t from = 0;
  put(L, "\"", 1);
  for (size_t i = 0; i < size; i++) {
    unsigned char c = (unsigned char)text[i];
    if (c >= 0x80) {
      i += continuation(L, (const unsigned char *)text + i);
      continue;
    }
    if (c >= ' ' && c != '"' && c != '\\') {
      continue;
    }
    put(L, text + from, i - from);
    from = i + 1;
    if (c == '"' || c == '\\') {
      char escape[2] = {'\\', (char)c};
      put(L, escape, 2);
    } else if (c == '\n') {
      put(L, "\\n", 2);
    } else {
      char escape[6] = {'\\', 'u', '0', '0', digits[c >> 4], digits[c & 15]};
      put(L, escape, 6);
    }
  }
  put(L, text + from, size - from);
  put(L, "\"", 1);
}

static void write_value(lua_State *L, int index, int depth);

/* A float gets as many digits as it needs to be read back unchanged; tostring would give 14. */
static void write_number(lua_State *L, int index) {
  char text[32];
  double number = lua_tonumber(L, index);
  if (lua_isinteger(L, index)) {
    lua_integer2str(text, sizeof text, lua_tointeger(L, index));
  } else if (!isfinite(number)) {
    luaL_error(L, "JSON: a number is infinite or NaN");
  } else if (number == floor(number) && fabs(number) < 1e21) {
    snprintf(text, sizeof text, "%.1f", number);
  } else {
    int digits = DOUBLE_DIGITS - 2;
    do {
      snprintf(text, sizeof text, "%.*g", digits, number);
    } while (digits++ < DOUBLE_DIGITS && strtod(text, NULL) != number);
  }
  put(L, text, strlen(text));
}

typedef struct {
  const char *bytes;
  size_t size;
} Name;

/* Names are sorted, so that the text does not depend on a table's history. */
static int by_name(const void *left, const void *right) {
  const Name *a = left, *b = right;
  int order = memcmp(a->bytes, b->bytes, a->size < b->size ? a->size : b->size);
  return order != 0 ? order : (a->size > b->size) - (a->size < b->size);
}

static size_t add_names(lua_State *L, int index, Name *names, size_t count) {
  for (lua_pushnil(L); lua_next(L, index) != 0; lua_pop(L, 1), count++) {
    names[count].bytes = lua_tolstring(L, -2, &names[count].size);
  }
  return count;
}

/* The top of the stack has the names of the object's null members, or nil. */
static void write_object(lua_State *L, int index, size_t count, int depth) {
  int nulls = lua_gettop(L);
  int has_nulls = lua_istable(L, nulls);
  if (has_nulls) {
    for (lua_pushnil(L); lua_next(L, nulls) != 0; lua_pop(L, 1)) {
      count++;
    }
  }
  Name few[FEW];
  /* Userdata is also freed after an error. */
  Name *names = count <= FEW ? few : lua_newuserdata(L, count * sizeof *names);
  add_names(L, index, names, has_nulls ? add_names(L, nulls, names, 0) : 0);
  qsort(names, count, sizeof *names, by_name);
  put(L, "{", 1);
  for (size_t i = 0; i < count; i++) {
    if (i > 0) {
      if (has_nulls && by_name(&names[i - 1], &names[i]) == 0) {
        continue;
      }
      put(L, ",", 1);
    }
    write_string(L, names[i].bytes, names[i].size);
    put(L, ":", 1);
    lua_pushlstring(L, names[i].bytes, names[i].size);
    lua_rawget(L, index);
    write_value(L, lua_gettop(L), depth);
    lua_pop(L, 1);
  }
  put(L, "}", 1);
  lua_settop(L, nulls);
}

static void write_array(lua_State *L, int index, lua_Integer length, int depth) {
  put(L, "[", 1);
  for (lua_Integer i = 1; i <= length; i++) {
    if (i > 1) {
      put(L, ",", 1);
    }
    lua_rawgeti(L, index, i);
    write_value(L, lua_gettop(L), depth);
    lua_pop(L, 1);
  }
  put(L, "]", 1);
}

static void write_table(lua_State *L, int index, int depth) {
  size_t names = 0;
  lua_Integer elements = 0, length = 0;
  if (luaL_getmetafield(L, index, "__pairs") != LUA_TNIL) {
    luaL_error(L, "JSON: a table has __pairs; copy it to a plain table");
  }
  for (lua_pushnil(L); lua_next(L, index) != 0; lua_pop(L, 1)) {
    if (lua_type(L, -2) == LUA_TSTRING) {
      names++;
      continue;
    }
    lua_Integer key = lua_tointeger(L, -2);
    if (key < 1) {
      luaL_error(L, "JSON: a key is neither a string nor a positive integer; use strings as keys");
    }
    elements++;
    length = key > length ? key : length;
  }
  if (names > 0 && elements > 0) {
    luaL_error(L, "JSON: a table has both strings and integers as keys; use one kind");
  }
  if (length > FEW && length > 2 * elements) {
    luaL_error(L, "JSON: an array has more holes than elements; use strings as keys");
  }
  lua_pushvalue(L, index);
  int was_object = lua_rawget(L, NULL_MEMBERS) != LUA_TNIL;
  if (names > 0 || (was_object && elements == 0)) {
    write_object(L, index, names, depth);
  } else {
    write_array(L, index, length, depth);
  }
  lua_pop(L, 1);
}

static void write_value(lua_State *L, int index, int depth) {
  if (depth > MOST_DEPTH) {
    luaL_error(L, "JSON: a table is too deep, or has itself");
  }
  luaL_checkstack(L, 8, "JSON");
  switch (lua_type(L, index)) {
    case LUA_TLIGHTUSERDATA:
    case LUA_TNIL: put(L, "null", 4); break;
    case LUA_TBOOLEAN: lua_toboolean(L, index) ? put(L, "true", 4) : put(L, "false", 5); break;
    case LUA_TSTRING: {
      size_t size;
      const char *text = lua_tolstring(L, index, &size);
      write_string(L, text, size);
      break;
    }
    case LUA_TNUMBER: write_number(L, index); break;
    case LUA_TTABLE: write_table(L, index, depth + 1); break;
    default: luaL_error(L, "JSON: a %s cannot be written", luaL_typename(L, index));
  }
}

static int json_encode(lua_State *L) {
  luaL_checkany(L, 1);
  lua_settop(L, 1);
  size_t before = written.size;
  write_value(L, 1, 0);
  lua_pushlstring(L, written.bytes + before, written.size - before);
  written.size = before;
  return 1;
}

static int null_text(lua_State *L) {
  lua_pushliteral(L, "null");
  return 1;
}

void reset_json(void) { written.size = 0; }

int open_json(lua_State *L) {
  static const luaL_Reg functions[] = {{"encode", json_encode}, {"decode", json_decode}, {NULL, NULL}};
  luaL_newlibtable(L, functions);

  lua_newtable(L);
  lua_newtable(L);
  lua_pushliteral(L, "k");
  lua_setfield(L, -2, "__mode");
  lua_setmetatable(L, -2);
  luaL_setfuncs(L, functions, 1);

  lua_pushlightuserdata(L, NULL);
  lua_newtable(L);
  lua_pushcfunction(L, null_text);
  lua_setfield(L, -2, "__tostring");
  lua_setmetatable(L, -2);
  lua_setfield(L, -2, "null");
  return 1;
}
