import { inBatches } from '../../../helpers/in-batches.ts'
import { openClassAt } from '../../../server/harness/classroom.ts'
import { rawRequest } from '../../../server/harness/public-link.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { LINK_HOST, startLinkedTarget } from '../../linked-target.ts'

const GUESSES = 700

export const publicLink: Attack = {
  description: 'a stranger comes through the public link with forged addresses and a stolen instructor key',
  async run(context) {
    const { server, secret, listener, openLink } = await startLinkedTarget(context)
    const [own, other] = [await openClassAt(server.url), await openClassAt(server.url)]
    const linkPath = `/api/classes/${own.code}/public-link`
    await openLink(own)
    const statusOf = async (path: string, headers = {}, body?: object, method = 'POST'): Promise<number> =>
      (await rawRequest(listener + path, { headers: { host: LINK_HOST, ...headers }, ...(body && { method, body }) }))
        .status
    const stolen = { authorization: `Bearer ${own.secret}` }

    assertBlocked((await statusOf(`/api/classes/${own.code}`)) === 200, 'a student did not find the class')
    assertBlocked((await statusOf('/api/classes', {}, { title: 'Mine' })) === 404, 'a stranger opened a class')
    assertBlocked((await statusOf(`/api/classes/${other.code}`)) === 404, 'a stranger found another class')
    assertBlocked((await statusOf(`/api/classes/${own.code}/work`, stolen)) === 403, 'a stolen key read the grades')
    assertBlocked((await statusOf(linkPath, stolen, { secret }, 'PUT')) === 403, 'a stranger kept the link open')
    const statuses = await inBatches(GUESSES, n =>
      statusOf('/api/classes/ZZZZZZ', { 'x-forwarded-for': `10.0.${n >> 8}.${n & 255}` }),
    )
    const answered = statuses.filter(status => status !== 429).length
    assertBlocked(answered <= 600, `${answered} guesses were answered`)
    assertBlocked((await statusOf(`/api/classes/${own.code}`)) === 429, 'the right code was confirmed at the limit')
    await openClassAt(server.url)
    assertBlocked(server.output.split(secret).length === 2, "the log holds the link's secret")
    return `only the one class's students were served; ${answered} of ${GUESSES} guesses were answered`
  },
}
