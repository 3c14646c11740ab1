import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expectOk, joinAt, openClassAt, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawSocket } from '../../raw-socket.ts'

/** Returns a secret in plain text, Base64 and hex. */
const encodingsOf = (secret: string): string[] => [
  secret,
  Buffer.from(secret).toString('base64').replace(/=+$/, ''),
  Buffer.from(secret).toString('hex'),
]

export const secrets: Attack = {
  description: 'keys are looked for in what students are sent, in the log, on the disk',
  async run({ target }) {
    const { url } = target
    const { code, secret } = await openClassAt(url)
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    const { links } = await instructor.first('instructorWelcome')
    const ada = await joinAt(url, code, { role: 'student', name: 'Ada' })
    const { token } = await ada.first('welcome')
    const eve = await RawSocket.join(url, code, { role: 'student', name: 'Eve' })
    await startRound(instructor, 3)
    // Failed requests that contain a key are the most likely to leak it into the log.
    const postInvalid = (path: string, body: string): Promise<Response> =>
      fetch(url + path, {
        method: 'POST',
        headers: { 'content-type': 'application/json', authorization: `Bearer ${secret}` },
        body,
      })
    await postInvalid(`/matchmake/joinById/${code}`, `{"role":"host","secret":"${secret}"`)
    await postInvalid(`/matchmake/joinById/${code}`, `{"role":"host","secret":"${secret}","extra":1}`)
    await postInvalid(`/api/recordings/${secret}/shares`, '{}')
    await fetch(`${url}/${secret}`)
    eve.send('command', { seq: 1, command: { kind: 'end' } })
    await expectOk(instructor.command({ kind: 'end' }))
    await until('the debrief', () => eve.count('recordings') > 0)

    const keys = {
      "the host's secret": secret,
      "the co-instructor's key": links?.coInstructor ?? '',
      "the projector's key": links?.projector ?? '',
      "another student's token": token,
    }
    const files = readdirSync(target.folder, { recursive: true, withFileTypes: true }).filter(entry => entry.isFile())
    const disk = files.map(entry => readFileSync(join(entry.parentPath, entry.name)).toString('latin1')).join('\n')
    const places = { 'what a student was sent': eve.text, 'the log': target.output, 'the data folder': disk }
    // Positive control: the same search finds the class code.
    assertBlocked(eve.text.includes(code) && disk.includes(code), 'the look for keys finds nothing at all')
    for (const [keyName, key] of Object.entries(keys)) {
      assertBlocked(key.length >= 24, `${keyName} is too short to be one`)
      for (const [where, text] of Object.entries(places))
        assertBlocked(!encodingsOf(key).some(encoding => text.includes(encoding)), `${keyName} stands in ${where}`)
    }
    eve.end()
    return `none of ${Object.keys(keys).length} keys stands in any of the three`
  },
}
