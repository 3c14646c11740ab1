import { nodeAt } from '../engine/context.ts'
import { assert, unreachable } from '../model/assert.ts'
import type { RuleBook, Run } from '../model/run.ts'
import type { Rule, Mission } from '../model/scenario.ts'
import type { NodeEvent } from '../model/types.ts'
import type { NodeWorld } from '../model/world.ts'

/** Returns the ids of the rules that run automatically at this node, given its player, help level and misconception. */
export function rulesInForce(run: Run, node: NodeWorld): readonly string[] {
  const { rules, levels, misconceptions } = run.mission
  const belief = node.belief === null ? null : misconceptions[node.belief]
  const all = new Set([...Object.keys(rules), ...Object.keys(belief?.replaces ?? {})])
  const own = node.playedBy === 'bot' ? [...all] : levels[node.level]
  return own.filter(id => belief?.replaces[id] !== null)
}

interface Ruled {
  id: string
  rule: Rule<never>
}

function bookOf(run: Run, node: NodeWorld): RuleBook {
  const { rules, misconceptions } = run.mission
  const replaced = node.belief === null ? {} : (misconceptions[node.belief]?.replaces ?? {})
  const book = {
    message: new Map<string, Ruled[]>(),
    alarm: new Map<string, Ruled[]>(),
    request: [] as Ruled[],
    start: [] as Ruled[],
  }
  for (const id of rulesInForce(run, node)) {
    const rule = (Object.hasOwn(replaced, id) ? replaced[id] : rules[id]) as Rule<never> | undefined
    assert(rule !== undefined, `no rule ${id} in mission ${run.mission.id}`)
    for (const trigger of rule.on) {
      if (trigger === 'request' || trigger === 'start') {
        book[trigger].push({ id, rule })
        continue
      }
      const [sort, name] = trigger.split(' ') as ['message' | 'alarm', string]
      book[sort].set(name, [...(book[sort].get(name) ?? []), { id, rule }])
    }
  }
  return book
}

/** A cache of rule indexes by mission, player or level, and misconception. It speeds up searches over many runs. */
const books = new WeakMap<Mission, Map<string, RuleBook>>()

function knownBookOf(run: Run, node: NodeWorld): RuleBook {
  const known = books.get(run.mission) ?? new Map<string, RuleBook>()
  books.set(run.mission, known)
  const key = `${node.playedBy === 'bot' ? 'bot' : node.level} ${node.belief ?? ''}`
  const book = known.get(key) ?? bookOf(run, node)
  known.set(key, book)
  return book
}

/** Returns a seat's rules by trigger. Cached until the seat's level, misconception or player changes. */
export function rulesAt(run: Run, seat: number): RuleBook {
  return (run.rules[seat] ??= knownBookOf(run, nodeAt(run, seat)))
}

export function triggeredBy(book: RuleBook, event: NodeEvent): readonly Ruled[] | undefined {
  switch (event.on) {
    case 'message':
      return book.message.get(event.letter.body.kind)
    case 'alarm':
      return book.alarm.get(event.name)
    case 'request':
      return book.request
    case 'start':
      return book.start
    default:
      return unreachable(event)
  }
}
