/* Lua's own os.date, os.time and os.difftime, in UTC. The current time is the message's, which ao.lua passes as an argument. */
#include <stdlib.h>
#include <time.h>

/* The rest of Lua's library has to compile, although the linker drops it. */
#define LUA_TMPNAMBUFSIZE 1
#define lua_tmpnam(buffer, error) ((error) = 1)
#define system(command) (-1)
#define clock() 0
#define time(result) 0

#include "loslib.inc"

#include "libraries.h"

int open_calendar(lua_State *L) {
  static const luaL_Reg functions[] = {{"date", os_date}, {"time", os_time}, {"difftime", os_difftime}, {NULL, NULL}};
  luaL_newlib(L, functions);
  return 1;
}
