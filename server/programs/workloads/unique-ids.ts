import { jsonKey } from '#shared/consistency/json.ts'
import type { ClientRequest } from '../client.ts'
import { quoteValue } from '../protocol.ts'
import { crashesBetween, responderOf } from './workload.ts'
import type { RunHistory, Violation, Workload } from './workload.ts'

function explainDuplicate(history: RunHistory, first: ClientRequest, second: ClientRequest): Violation {
  const id = quoteValue(second.reply?.body['id'])
  const [earlier, later] = [first, second].map(responderOf)
  const crash = crashesBetween(history, first.fromMs, second.toMs).findLast(({ node }) => node === later)
  const duplicate =
    earlier === later ? `${later} returned the id ${id} twice.` : `${earlier} and ${later} both returned the id ${id}.`
  return {
    code: 'duplicate-id',
    invariant: 'ids must be unique',
    sentence: crash === undefined ? duplicate : `${duplicate} In between, ${later} crashed and restarted.`,
    requests: [
      { request: second, label: 'generate', result: id },
      { request: first, label: 'generate', result: id },
    ],
    faults: crash === undefined ? [] : [crash],
  }
}

/** The nodes generate ids, which can be any JSON and must all differ. */
export const uniqueIds: Workload = {
  synopsis: ['generate -> generate_ok {id}'],
  requestsPerSecond: 100,
  createLoad: () => () => ({ type: 'generate' }),
  findMissingField: reply => (reply.type === 'generate_ok' && reply['id'] === undefined ? 'the field id' : null),
  check(history) {
    const firstById = new Map<string | number, ClientRequest>()
    for (const request of history.requests.filter(({ status }) => status === 'ok')) {
      const id = jsonKey(request.reply?.body['id'])
      const first = firstById.get(id)
      if (first !== undefined) return explainDuplicate(history, first, request)
      firstById.set(id, request)
    }
    return null
  },
}
