import { describe, expect, test } from 'vitest'
import { quorumBeforeAck } from './quorum-before-ack.ts'
import { createInvariantHarness } from '../../missions/invariant-harness.ts'
import { mission, reported, violations, witnessErrors } from '../consensus/raft-mission.ts'
import { pendingRequest } from '../consensus/raft-script.ts'
import { withPlaceholderText } from '../scripted-run.ts'

const ONLY_ON_LEADER = {
  invariant: 'quorum-before-ack',
  values: { node: 'A', dependsOn: 'request 1 of client 1', count: 1, nodes: 3, majority: 2, holders: ['A'] },
}

describe('quorum-before-ack', () => {
  test('is violated when a leader answers while only its own disk has the command', () => {
    const { script, request } = pendingRequest()
    script.act('A', { kind: 'reply', request })
    expect(reported(script)).toEqual([ONLY_ON_LEADER])
    expect(witnessErrors(script)).toEqual([])
  })

  test('holds when the leader answers after one of two followers has persisted the command', () => {
    const { script, request } = pendingRequest()
    script.answerAppend('B', 'A')
    script.commit('A')
    script.act('A', { kind: 'reply', request })
    expect(script.facts.filter(fact => fact.kind === 'replied')).toHaveLength(1)
    expect(violations(script)).toEqual([])
  })

  test('holds when that follower has crashed before the answer', () => {
    const { script, request } = pendingRequest()
    script.answerAppend('B', 'A')
    script.commit('A')
    script.powerFailure('B')
    script.act('A', { kind: 'reply', request })
    expect(violations(script)).toEqual([])
  })

  test('is violated when the follower acknowledged the command but lost power before persisting it', () => {
    const { script, request } = pendingRequest()
    script.act('B', { kind: 'accept', message: script.messageId('B', 'A', 'append-entries'), durable: false }, 0)
    script.powerFailure('B')
    script.wait()
    script.commit('A')
    expect(script.self('A').memory.commitIndex).toBe(2)
    script.act('A', { kind: 'reply', request })
    expect(reported(script)).toContainEqual(ONLY_ON_LEADER)
    expect(witnessErrors(script)).toEqual([])
  })

  test('accepts an entry named constructor, and counts a disk that later lost the entry', () => {
    type Entry = { name: string; writeNumber: number }
    const invariant = quorumBeforeAck<Entry>(
      {
        disks: { stored: fact => fact.disk as unknown as { node: string; entries: Entry[] } },
        nameOf: entry => entry.name,
      },
      { replied: fact => ({ node: fact.node, dependsOn: (fact.reply as unknown as { rests: string }).rests }) },
    )
    const harness = createInvariantHarness(
      { ...mission, scoring: { ...mission.scoring, invariants: { ack: withPlaceholderText(invariant) } } },
      'ack',
      3,
    )
    const stores = (node: string, ...names: string[]): void => {
      harness.emit(0, {
        kind: 'stored',
        node,
        disk: { node, entries: names.map((name, index) => ({ name, writeNumber: index + 1 })) },
        before: [],
        because: [],
      })
    }
    harness.reply(0, 'A', { rests: 'constructor' } as unknown as { kind: string })
    stores('A', 'constructor')
    stores('B', 'constructor')
    stores('B')
    harness.reply(0, 'C', { rests: 'constructor' } as unknown as { kind: string })
    expect(harness.verdicts.map(verdict => verdict.values)).toEqual([
      { node: 'A', dependsOn: 'constructor', count: 0, nodes: 3, majority: 2, holders: [] },
    ])
  })
})
