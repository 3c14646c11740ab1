import { autofillFields } from '../sim/node/student-action.ts'
import { parseFields } from '../sim/model/fields.ts'
import type { RecordedAction } from '../sim/model/inputs.ts'
import type { ActionRefusal } from '../sim/model/refusals.ts'
import { toGlobalMessageId } from '../sim/engine/inbox.ts'
import type { Json } from '../sim/model/types.ts'
import type { LiveCluster } from './seat-view.ts'
import { actionSpecOf } from '../sim/model/wait.ts'

export type ParseActionResult = { ok: true; action: RecordedAction } | { ok: false; refusal: ActionRefusal }
const refuse = (refusal: ActionRefusal): ParseActionResult => ({ ok: false, refusal })
/** An action as the browser sends it, with messages and requests identified by the node's local numbers. */
export type SentAction = { kind: string; [field: string]: Json | undefined }

/**
 * Validates an action from the browser and converts it for the recording. Local numbers become global ids, so that the
 * action keeps its meaning in a fork. An action that is malformed, names a message or request that is gone, or targets
 * a crashed node is refused here and not recorded. Automatically filled fields are omitted, to be computed when the
 * node processes the action.
 */
export function parseAction(
  cluster: Pick<LiveCluster, 'mission' | 'sim'>,
  seat: number,
  sent: SentAction,
): ParseActionResult {
  const node = cluster.sim.world.nodes[seat]
  const spec = actionSpecOf(cluster.mission, sent.kind)
  if (node === undefined || spec === undefined) return refuse({ code: 'unknown-action' })
  if (!node.isUp) return refuse({ code: 'crashed' })
  const autofilled = autofillFields(node, spec, sent)
  const parsed = parseFields(spec.fields, { ...autofilled, ...sent }, node.self)
  if (!parsed.ok) return parsed
  const { message, request, ...fields } = parsed.value
  for (const name in autofilled) if (sent[name] === undefined) delete fields[name]
  const action: RecordedAction = { ...fields, kind: sent.kind }
  if (typeof message === 'number') {
    const id = toGlobalMessageId(node, message)
    if (id === undefined) return refuse({ code: 'message-gone' })
    action.message = id
  }
  if (typeof request === 'number') {
    const id = node.requestIds[request]
    if (id === undefined) return refuse({ code: 'request-gone' })
    action.request = id
  }
  return { ok: true, action }
}
