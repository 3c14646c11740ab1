import { SHARES_MAX } from '#shared/wire/share.ts'
import { newCode } from '#server/infra/secrets.ts'
import { createShareLink, httpRequest, playedClass } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { openClassFrom } from '../../open-class-from.ts'

const REQUESTS = 150
const NETWORK_LIMIT = 60

/** Sends `REQUESTS` requests at once, and returns how many passed. */
async function countPassed(passes: () => Promise<boolean>): Promise<number> {
  return (await Promise.all(Array.from({ length: REQUESTS }, passes))).filter(Boolean).length
}

export const parallelRequests: Attack = {
  description: 'classes are opened, links created and codes guessed with many requests at once',
  async run({ startServer }) {
    const { url } = await startServer()
    const { recordings, opened } = await playedClass(url, 1)
    const classes = await countPassed(async () => (await openClassFrom(url, '127.0.0.2')) !== null)
    const links = await countPassed(
      async () => (await createShareLink(url, recordings[0] ?? '', opened.secret)).status === 201,
    )
    const guesses = await countPassed(async () => (await httpRequest(url, `/api/classes/${newCode()}`)).status === 404)
    const summary = `of ${REQUESTS} each, ${classes} classes, ${links} links and ${guesses} guesses passed`
    assertBlocked(classes === NETWORK_LIMIT && links === SHARES_MAX && guesses === NETWORK_LIMIT, summary)
    return summary
  },
}
