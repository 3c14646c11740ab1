import { machineFills } from '../sim/node/student-action.ts'
import { parseFields } from '../sim/model/fields.ts'
import type { RecordedAction } from '../sim/model/inputs.ts'
import type { ActionRefusal } from '../sim/model/refusals.ts'
import { letterIdOf } from '../sim/engine/inbox.ts'
import type { ActionSpec } from '../sim/model/scenario.ts'
import type { Json, Shape } from '../sim/model/types.ts'
import type { Played } from './seat-view.ts'

export type ReadAction = { ok: true; action: RecordedAction } | { ok: false; refusal: ActionRefusal }
const no = (refusal: ActionRefusal): ReadAction => ({ ok: false, refusal })
/** As a page sends it: letters and requests by the node's own numbers. */
export type SentAction = { kind: string; [field: string]: Json | undefined }

/**
 * A page's action as it is recorded: letters and requests by their identity, so that it keeps its meaning in a fork.
 * What no node could ever do (an unknown action, a field that is not there) is refused here, and is not recorded. What
 * the machine fills in stays open until the node comes to it.
 */
export function actionOf(cluster: Pick<Played, 'scenario' | 'sim'>, seat: number, sent: SentAction): ReadAction {
  const node = cluster.sim.world.nodes[seat]
  const actions: { readonly [kind: string]: ActionSpec<Shape, Shape['action']> } = cluster.scenario.actions
  const spec = Object.hasOwn(actions, sent.kind) ? actions[sent.kind] : undefined
  if (node === undefined || spec === undefined) return no({ code: 'unknown-action' })
  if (!node.up) return no({ code: 'crashed' })
  const fills = machineFills(node, spec, sent)
  const parsed = parseFields(spec.fields, { ...fills, ...sent }, node.self)
  if (!parsed.ok) return parsed
  const { letter, request, ...fields } = parsed.value
  for (const name in fills) if (sent[name] === undefined) delete fields[name]
  const action: RecordedAction = { ...fields, kind: sent.kind }
  if (typeof letter === 'number') {
    const id = letterIdOf(node, letter)
    if (id === undefined) return no({ code: 'letter-gone' })
    action.letter = id
  }
  if (typeof request === 'number') {
    const id = node.requestIds[request]
    if (id === undefined) return no({ code: 'request-gone' })
    action.request = id
  }
  return { ok: true, action }
}
