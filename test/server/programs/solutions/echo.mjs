// The starter solves this exercise. The bug: it returns the whole body.

if (hasBug) on('echo', request => reply(request, { type: 'echo_ok', echo: request.body }))
