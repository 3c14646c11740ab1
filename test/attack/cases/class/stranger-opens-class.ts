import { deriveKeys } from '#server/infra/secrets.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { joinAt } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const KEY = 'a key with spaces and ñ'
const GUESSES = 150

async function attackServer(url: string): Promise<string> {
  const open = (key?: string): Promise<Response> =>
    fetch(`${url}/api/classes`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ title: 'Mine', key }),
    })
  assertBlocked((await open()).status === 401, 'a class was opened without the key')
  const opened = await open(KEY)
  assertBlocked(opened.status === 201, 'the right key was refused')

  const { code, secret } = (await opened.json()) as CreatedClass
  const { token } = await (await joinAt(url, code, { role: 'student', name: 'Eve' })).first('welcome')
  const listsAddresses = async (key: string): Promise<boolean> =>
    (await fetch(`${url}/api/addresses`, { headers: key === '' ? {} : { authorization: `Bearer ${code}.${key}` } })).ok
  for (const key of ['', 'guessed', token]) assertBlocked(!(await listsAddresses(key)), 'a stranger got the addresses')
  for (const key of [secret, ...Object.values(deriveKeys(secret))])
    assertBlocked(await listsAddresses(key), 'an instructor or the projector got no addresses')

  const guesses = await Promise.all(Array.from({ length: GUESSES }, (_, index) => open(`guess ${index}`)))
  const checked = guesses.filter(({ status }) => status !== 429)
  assertBlocked(
    checked.every(({ status }) => status === 401),
    'a wrong key was accepted',
  )
  assertBlocked(checked.length <= 60, `${checked.length} guesses were checked`)
  assertBlocked((await open(KEY)).status === 429, 'a right guess beyond the limit was accepted')
  return `no class without the key; ${checked.length} of ${GUESSES} parallel guesses were checked`
}

export const strangerOpensClass: Attack = {
  description: "a stranger opens a class on a server that needs a key, and lists the server's addresses",
  run: async ({ startServer }) => attackServer((await startServer({ settings: { OPEN_CLASS_KEY: KEY } })).url),
}
