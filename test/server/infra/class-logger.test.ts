import { expect, test } from 'vitest'
import { expectOk, joinAt, openClassAt, startRound, until } from '../harness/classroom.ts'
import { ServerProcesses } from '../harness/server-process.ts'

const programs = new ServerProcesses()

test("logs a class's events with seats, but no key, token, recording id or name", { tags: 'slow' }, async () => {
  const program = await programs.serve({ LOG_LEVEL: 'debug' })
  const { url } = program
  const { code, secret } = await openClassAt(url, 'Lamport and friends')
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  const { links } = await instructor.first('instructorWelcome')
  const ada = await joinAt(url, code, { role: 'student', name: 'Ada Lovelace' })
  const { token } = await ada.first('welcome')
  await startRound(instructor, 3)
  await expectOk(instructor.command({ kind: 'bot', student: (await ada.first('welcome')).student, on: true }))
  // Failing requests that contain a key are the likeliest to leak it into logs.
  const postInvalid = (path: string, body: string): Promise<Response> =>
    fetch(url + path, {
      method: 'POST',
      headers: { 'content-type': 'application/json', authorization: `Bearer ${secret}` },
      body,
    })
  await postInvalid(`/matchmake/joinById/${code}`, `{"role":"host","secret":"${secret}"`)
  await postInvalid(`/matchmake/joinById/${code}`, `{"role":"student","token":"${token}x"}`)
  ada.room.connection.send(new TextEncoder().encode(`?${token}`))
  await until('the end of the line', () => ada.closed)
  await expectOk(instructor.command({ kind: 'end' }))
  const { recordings } = await instructor.first('recordings', message => message.recordings.length > 0)
  await program.kill('SIGTERM')

  const lines = program
    .err()
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as { [field: string]: unknown })
  expect(lines).toContainEqual(
    expect.objectContaining({ level: 'info', class: code, cluster: 0, seat: 0, msg: 'A bot took over the seat.' }),
  )
  expect(lines).toContainEqual(
    expect.objectContaining({ class: code, seat: 0, msg: 'Closed a connection: it sent a malformed message.' }),
  )
  for (const hidden of [
    secret,
    links?.coInstructor ?? '?',
    links?.projector ?? '?',
    token,
    token.split('.')[1] ?? '?',
    recordings[0]?.id ?? '?',
    'Ada',
    'Lamport',
  ])
    expect(program.err()).not.toContain(hidden)
})
