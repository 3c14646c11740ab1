import { createTestClass, expectOk, startRound } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket } from '../../raw-socket.ts'

/** Builds an object with an own `__proto__` key. That needs `JSON.parse`: an object literal would set the prototype. */
const evil = (more: string): unknown =>
  JSON.parse(`{"__proto__":{"polluted":1},"constructor":{"prototype":{"polluted":1}}${more}}`) as unknown
const KEYS = ['__proto__', 'constructor', 'prototype', 'toString', 'hasOwnProperty', '__defineGetter__']

export const pollution: Attack = {
  description: 'names that reach into every object: __proto__, constructor, ...',
  async run({ target }) {
    const { url } = target
    const {
      opened: { code, secret },
      instructor,
      students: [ada],
    } = await createTestClass(url, 1)
    await startRound(instructor, 3)
    const post = async (path: string, body: unknown): Promise<number> =>
      (
        await fetch(url + path, {
          method: 'POST',
          headers: { 'content-type': 'application/json' },
          body: JSON.stringify(body),
        })
      ).status
    assertBlocked((await post('/api/classes', evil(',"title":"x"'))) === 400, 'a class was opened with one')
    assertBlocked(
      (await post(`/matchmake/joinById/${code}`, evil(',"role":"student","name":"x"'))) === 400,
      'a student joined with one',
    )
    for (const key of KEYS)
      assertBlocked(
        [400, 404].includes(await post(`/matchmake/${key}/${key}`, {})) &&
          (await fetch(`${url}/api/recordings/${key}`)).status === 404,
        `${key} is a name of something`,
      )
    const socket = await RawSocket.join(url, code, { role: 'instructor', secret, device: 'evil' })
    const commands = [
      { kind: 'fault', cluster: null, type: 'loss', params: evil(''), durationMs: 1_000 },
      { kind: 'fault', cluster: null, type: '__proto__', params: {}, durationMs: 1_000 },
      { kind: 'set-up', missionId: '__proto__', level: 'L0', clusterSize: 3 },
      { kind: 'rename', student: '__proto__', name: 'x' },
      { kind: 'rename', student: 'constructor', name: 'x' },
      { kind: 'cancel-fault', cluster: null, id: '__proto__' },
      {
        kind: 'plan',
        plan: {
          format: 'netsplit-plan/1',
          title: 'x',
          missionId: 'constructor',
          seed: null,
          steps: [{ do: 'fault', atMs: 0, type: 'loss', params: evil(''), durationMs: 1 }],
        },
      },
      evil(',"kind":"pause"'),
    ]
    for (const [index, command] of commands.entries()) socket.send('command', { seq: index + 1, command })
    for (const key of KEYS) socket.send(key, evil(''))
    const eve = await RawSocket.join(url, code, { role: 'student', name: 'Eve' })
    for (const [index, key] of KEYS.entries())
      eve.send('act', { seq: index + 1, action: { kind: key, [key]: evil('') } })
    eve.send('act', { seq: 99, action: evil(',"kind":"set-timeout","timeoutMs":33000') })
    await expectOk(ada!.act({ kind: 'set-timeout', timeoutMs: 33_000 }))
    const { polluted } = await target.health()
    assertBlocked(polluted.length === 0, `every object of the server now has ${polluted.join(', ')}`)
    assertBlocked(socket.count('ack') + eve.count('ack') === 0, 'one of them was done')
    socket.end()
    eve.end()
    return `${commands.length + 2 * KEYS.length + 3} messages were refused; no object has anything new`
  },
}
