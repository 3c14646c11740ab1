import type { RoomConnection } from './connection.ts'
import { signal } from '@preact/signals'

/** Returns a connection that sends nothing and refuses every request. */
export function createNullConnection(lobby: RoomConnection['lobby']): RoomConnection {
  return {
    state: signal('live' as const),
    refusal: signal(null),
    refusedBy: signal(null),
    blocked: signal(false),
    busy: signal(false),
    proxyError: signal(null),
    rttMs: signal(null),
    lobby,
    request: async () => ({ ok: false, reason: '' }),
    resync: () => undefined,
    inspectNode: () => undefined,
    watchCluster: () => undefined,
    close: () => undefined,
  }
}
