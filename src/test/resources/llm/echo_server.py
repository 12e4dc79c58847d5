"""Echoes chat messages on uvicorn with httptools, the HTTP stack of vLLM."""

import json

import uvicorn


async def app(_scope, receive, send):
    body, more = b"", True
    while more:
        event = await receive()
        body += event.get("body", b"")
        more = event.get("more_body", False)
    answer = {}
    if body:
        asked = json.loads(body)
        choice = {"message": asked["messages"][-1]}
        answer = {"model": asked["model"], "choices": [choice]}
    await send({"type": "http.response.start", "status": 200 if body else 422})
    await send({"type": "http.response.body", "body": json.dumps(answer).encode()})


uvicorn.run(app, host="127.0.0.1", port=0, http="httptools", lifespan="off")
