/* The libraries that this module adds to Lua. */
#ifndef AUTONET_LIBRARIES_H
#define AUTONET_LIBRARIES_H

#include "lua.h"

int open_json(lua_State *L);
int open_calendar(lua_State *L);

/* Discards what failed calls of json.encode left in its buffer. */
void reset_json(void);

#endif
