"""Turns a design with `await` into an ordinary one as its file is loaded, so that nothing else needs to know of it.

The lines between two awaits are one step. Take this action, and the steps that are derived from it:

    async def consume(state, replica):              consume             all of it, with each call answered at once
        offset = state.consumer.position            consume__start      up to the await, and it sends a request
        id_ = await read(state, replica, offset)    consume__handle1    runs `read`, and sends a response
        state.consumer.last = id_                   consume__resume1    takes the response, and runs the rest

A request and a response are ordinary messages in the variable `calls`, so they can be late or lost. They also carry
the locals that the action still needs, such as `offset`. A pause is a message from an actor to itself that is never
lost, so its step waits until the queue has room. The action's parameters are keys of each message, which gives each
choice of them a queue of its own. `roles` lists the further steps.

The request and the response of a call under `try` are never lost either. Instead, a timeout turns either into a pause,
whose rest begins with the `except`, and leaves the request in flight with nothing waiting for it. So does a step that
stops its broker and then makes the call.

In reading order: `design` reads the file and refuses what does not fit, `inlining` gives each action one body, `frames`
says what each message carries, and `steps` writes the new functions, with `early_returns`. Those call `runtime`. Every
new line has the number of the user's line that it stems from. Verdicts rely on this package, and `tidegauge.Run` is its
oracle. `wording` and `sentences` put the derived steps back into the design's own words, for every report.
"""
