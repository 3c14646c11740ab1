import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { done, joinAt, openAt, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { RawLine } from '../../raw-line.ts'

/** Returns a secret in plain text, Base64 and hex. */
const forms = (secret: string): string[] => [
  secret,
  Buffer.from(secret).toString('base64').replace(/=+$/, ''),
  Buffer.from(secret).toString('hex'),
]

export const secrets: Attack = {
  tried: 'keys are looked for in what students are sent, in the log, on the disk',
  async run({ victim }) {
    const { url } = victim
    const { code, secret } = await openAt(url)
    const instructor = await joinAt(url, code, { role: 'host', secret })
    const { links } = await instructor.first('hostWelcome')
    const ada = await joinAt(url, code, { role: 'student', name: 'Ada' })
    const { token } = await ada.first('welcome')
    const eve = await RawLine.join(url, code, { role: 'student', name: 'Eve' })
    await startRound(instructor, 3)
    // Failed requests that contain a key are the most likely to leak it into the log.
    const wrong = (path: string, body: string): Promise<Response> =>
      fetch(url + path, {
        method: 'POST',
        headers: { 'content-type': 'application/json', authorization: `Bearer ${secret}` },
        body,
      })
    await wrong(`/matchmake/joinById/${code}`, `{"role":"host","secret":"${secret}"`)
    await wrong(`/matchmake/joinById/${code}`, `{"role":"host","secret":"${secret}","extra":1}`)
    await wrong(`/api/recordings/${secret}/shares`, '{}')
    await fetch(`${url}/${secret}`)
    eve.send('command', { seq: 1, command: { kind: 'end' } })
    await done(instructor.command({ kind: 'end' }))
    await until('the debrief', () => eve.count('recordings') > 0)

    const keys = {
      "the host's secret": secret,
      "the co-instructor's key": links?.coInstructor ?? '',
      "the wall's key": links?.projector ?? '',
      "another student's token": token,
    }
    const files = readdirSync(victim.folder, { recursive: true, withFileTypes: true }).filter(entry => entry.isFile())
    const disk = files.map(entry => readFileSync(join(entry.parentPath, entry.name)).toString('latin1')).join('\n')
    const places = { 'what a student was sent': eve.text, 'the log': victim.printed, 'the data folder': disk }
    // Positive control: the same search finds the class code.
    foiled(eve.text.includes(code) && disk.includes(code), 'the look for keys finds nothing at all')
    for (const [what, key] of Object.entries(keys)) {
      foiled(key.length >= 24, `${what} is too short to be one`)
      for (const [where, text] of Object.entries(places))
        foiled(!forms(key).some(form => text.includes(form)), `${what} stands in ${where}`)
    }
    eve.end()
    return `none of ${Object.keys(keys).length} keys stands in any of the three`
  },
}
