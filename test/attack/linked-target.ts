import type { CreatedClass } from '#shared/wire/messages.ts'
import { LINK_SECRET_FRAGMENT } from '#shared/wire/public-link.ts'
import { until } from '../server/harness/classroom.ts'
import { httpRequest } from '../server/harness/played-class.ts'
import type { AttackContext } from './attack.ts'

/** The host of the public link. No tunnel runs, and the server's own check of the link stays on this machine. */
export const LINK_HOST = '127.0.0.1:9'

/** Starts a server with a closed public link. `listener` is the URL to which a tunnel would lead. */
export async function startLinkedTarget({ startServer }: AttackContext) {
  const server = await startServer({ settings: { PUBLIC_URL: `https://${LINK_HOST}`, TRUSTED_PROXIES: 'loopback' } })
  const secret = await until('the secret', () => new RegExp(`${LINK_SECRET_FRAGMENT}(\\S+)\n`).exec(server.output)?.[1])
  const listener = `http://${/must lead to ([\d.]+:\d+)/.exec(server.output)?.[1]}`
  const openLink = ({ code, secret: key }: CreatedClass) =>
    httpRequest(server.url, `/api/classes/${code}/public-link`, { method: 'PUT', keys: [key], body: { secret } })
  return { server, secret, listener, openLink }
}
