import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import { INBOX_MAX } from '../../../sim/model/limits.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { Action, Message } from '../types.ts'

/** What the facts say of one node's role. */
interface Role {
  /** The term it leads, which it shows by beating; null while it does not. */
  leads: number | null
  /** The highest term that it has spoken of or taken over since it woke up. */
  known: number
  /** Letters in its inbox whose terms are higher than that, oldest first: few, and mostly none. */
  messages: { letter: number; term: number }[]
}

/** Who leads, as far as facts can say: from the first heartbeat until an action, or a crash, lays the role down. */
export interface Roles {
  [node: NodeId]: Role
}

/** `led`: the node has begun to lead the term. `laid-down`: it leads no more. */
export type RoleChange = { change: 'led'; node: NodeId; term: number } | { change: 'laid-down'; node: NodeId } | null

const learn = (role: Role, term: number): void => {
  if (term <= role.known) return
  role.known = term
  if (role.messages.length > 0) role.messages = role.messages.filter(one => one.term > term)
}

const layDown = (role: Role, node: NodeId): RoleChange => {
  if (role.leads === null) return null
  role.leads = null
  return { change: 'laid-down', node }
}

const roleOf = (roles: Roles, node: NodeId): Role => (roles[node] ??= { leads: null, known: 0, messages: [] })

/**
 * One fold for each kind of fact, in constant time: a function that meets one kind only reads it several times faster
 * than one that meets all. A letter lays a role down only if its term is higher: old cards can be answered too.
 */
export const roleFolds = {
  sent(roles: Roles, fact: FactOf<'sent'>): RoleChange {
    const body = fact.body as Message
    const role = roleOf(roles, fact.node)
    learn(role, body.term)
    // A beat that waited for the disk may leave after the role was laid down: it is of a term below the known one.
    if (body.kind !== 'beat' || body.term < role.known || (role.leads !== null && role.leads >= body.term)) return null
    role.leads = body.term
    return { change: 'led', node: fact.node, term: body.term }
  },
  /** Hearing of a higher term changes no role by itself. */
  delivered(roles: Roles, fact: FactOf<'delivered'>): null {
    const { term } = fact.body as Message
    const role = roleOf(roles, fact.node)
    const { messages } = role
    // What fell out of the inbox lays nothing down any more.
    if (messages.length > 0 && messages[0]?.letter === fact.letter - INBOX_MAX) messages.shift()
    if (term > role.known) messages.push({ letter: fact.letter, term })
    return null
  },
  acted(roles: Roles, fact: FactOf<'acted'>): RoleChange {
    const action = fact.action as Action
    if (
      action.kind !== 'step-down' &&
      action.kind !== 'stand' &&
      action.kind !== 'adopt-term' &&
      action.kind !== 'grant'
    )
      return null
    const role = roles[fact.node]
    if (role === undefined) return null
    if (action.kind === 'step-down' || action.kind === 'stand') return layDown(role, fact.node)
    const term = role.messages.find(one => one.letter === action.letter)?.term
    if (term === undefined) return null
    learn(role, term)
    return layDown(role, fact.node)
  },
  crashed(roles: Roles, fact: FactOf<'crashed'>): RoleChange {
    const role = roles[fact.node]
    if (role === undefined) return null
    role.known = 0
    role.messages = []
    return layDown(role, fact.node)
  },
}

/** Folds a fact of any kind. */
export function foldRole(roles: Roles, fact: Fact): RoleChange {
  switch (fact.kind) {
    case 'sent':
      return roleFolds.sent(roles, fact)
    case 'delivered':
      return roleFolds.delivered(roles, fact)
    case 'acted':
      return roleFolds.acted(roles, fact)
    case 'crashed':
      return roleFolds.crashed(roles, fact)
    default:
      return null
  }
}
