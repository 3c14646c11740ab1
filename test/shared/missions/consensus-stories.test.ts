// The sentences of the stories of the missions about consensus.

import { describe, expect, test } from 'vitest'
import { computeResultInSteps } from '#shared/analysis/stars.ts'
import { byzantine } from '#shared/missions/byzantine/index.ts'
import { election } from '#shared/missions/election/index.ts'
import { paxos } from '#shared/missions/paxos/index.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import { withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import { analyse, sampleRound } from '../review/story/samples.ts'
import { recordTestRound } from './test-rounds.ts'

/** Returns the sentences of a round in which bots play by `rules`. */
function sentencesOf(mission: Mission, rules: string, options: Partial<HeadlessOptions> = {}): string[] {
  const plan = withStartPosition(mission, {
    seed: 1,
    nodes: 5,
    durationMs: 130_000,
    chaos: 'default',
    rules,
    ...options,
  })
  const recording = recordTestRound(mission, plan, () => {})
  return analyse(mission, recording).story.steps.map(({ sentence }) => sentence)
}

describe('election', () => {
  test('a stale leader has a successor, lost heartbeats and an expired lease', () => {
    expect(sentencesOf(election, 'overconfident')).toMatchInlineSnapshot(`
      [
        "Node A became the leader of term 2 with the votes of A, B and D.",
        "A partition dropped “heartbeat T1” on its way from E to A, B and D.",
        "Node E still led term 1, but its lease had expired 49 s earlier: no majority had acknowledged a recent heartbeat.",
        "Node E served a client although no majority had answered its recent heartbeats.",
        "A stale leader: E served a client in term 1, after A had served one in term 2.",
        "Had E served only with a lease, client 3 would have been served by A, the leader of term 2.",
      ]
    `)
  })

  test('an isolated leader does not serve while another leads', () => {
    expect(sentencesOf(election, 'good')).toMatchInlineSnapshot(`
      [
        "A partition dropped “heartbeat T1” on its way from E to A, B and D.",
        "Node A became the leader of term 2 with the votes of A, B and D.",
        "Node E still led term 1, but its lease had expired 64 s earlier: no majority had acknowledged a recent heartbeat.",
        "Node E kept its client waiting, because a leader serves only while it holds a lease.",
        "A lease expires before another leader can be elected, so two leaders never serve at the same time.",
      ]
    `)
  })

  test('a split vote would have left the term without a leader', () => {
    expect(sentencesOf(election, 'eager', { durationMs: 40_000, nodes: 7 })).toMatchInlineSnapshot(`
      [
        "Node F was a candidate in term 1, with 2 of 7 votes: those of B and F.",
        "Node F became the leader with 2 of the 4 votes that it needed.",
        "An unelected leader: F led term 1 with 2 of 7 votes (F and B), but a majority is 4.",
        "Had F waited for a majority, term 1 would have had no leader for now: unavailable, but safe.",
      ]
    `)
  })
})

describe('replicated-log', () => {
  test('the entry of Figure 8 would have stayed uncommitted', () => {
    expect(sentencesOf(replicatedLog, 'counts-old-terms', { position: 'figure-8', durationMs: 40_000 }))
      .toMatchInlineSnapshot(`
        [
          "Node A led term 4 and had entry 2, “put z=2”, which B and C had acknowledged: 3 of 5 logs.",
          "Node A, the leader of term 4, committed entry 2 of term 2 by counting its replicas.",
          "Node E became the leader of term 5 without A’s entry 2.",
          "An unsafe commit: node A committed entry 2 of term 2, but B, D and E lacked it on disk, so it could be lost.",
          "Had A first replicated an entry of its own term, entry 2 would have stayed uncommitted for now, so losing it would harm no client.",
        ]
      `)
  })

  test('a stale read is traced to the early commit of the entry that it missed', { tags: 'slow' }, () => {
    const recording = sampleRound(replicatedLog, 31, 'violation')
    const results = runToCompletion(computeResultInSteps(recording, replicatedLog))
    const cause = results.occurrences().find(({ effect }) => effect.invariant === 'linearizable')
    const story = runToCompletion(buildStoryInSteps(replicatedLog, recording, { results, cause }))
    expect(story?.steps.map(({ sentence }) => sentence)).toMatchInlineSnapshot(`
      [
        "A partition dropped “AppendEntries 4–5” on its way from A to B, C, D and E.",
        "Node E became the leader of term 2 without A’s entry 5.",
        "Node A led term 1 and had entry 5, “put w=72”, which no follower had acknowledged: 1 of 5 logs.",
        "Node A committed entry 5 when it knew of only one log with that entry.",
        "Node A deleted entry 5, “put w=72”, when it overwrote its log with that of the leader E.",
        "A stale read: client 8 got 0 for key w after 72 had been acknowledged.",
        "Had A waited for a majority, entry 5 would have stayed uncommitted for now, so losing it would harm no client.",
      ]
    `)
  })

  test('an isolated leader does not commit', () => {
    expect(sentencesOf(replicatedLog, 'good')).toMatchInlineSnapshot(`
      [
        "A partition dropped “AppendEntries 8” on its way from A to B, C and D.",
        "Node D became the leader of term 2 without A’s entry 8.",
        "Node A led term 1 and had entry 8, “get x”, which E had acknowledged: 2 of 5 logs.",
        "Node A left entry 8 uncommitted and its client unanswered, because no majority had acknowledged the entry.",
        "A later leader may overwrite an entry that only a minority has, so no client may rely on it.",
      ]
    `)
  })
})

describe('paxos', () => {
  test('a proposer that ignores a report overturns a chosen value', () => {
    expect(sentencesOf(paxos, 'my-value')).toMatchInlineSnapshot(`
      [
        "Nodes A, B and D, a majority, accepted north with ballot 14, so north was chosen.",
        "Node E had promises from C, D and E for ballot 45, and the highest accepted proposal reported was north #33.",
        "Node E proposed south, although the highest report was north, with ballot 33.",
        "Nodes C, D and E, a majority, accepted south with ballot 45, so south was chosen.",
        "Disagreement: for the same flight, E answered south, and D answered north.",
        "Had E adopted the reported value, client 5 would have been told north, which A, B and D had chosen by then.",
      ]
    `)
  })

  test('a correct proposer adopts the reported value', () => {
    expect(sentencesOf(paxos, 'good', { durationMs: 90_000 })).toMatchInlineSnapshot(`
      [
        "Nodes C, D and E, a majority, accepted south with ballot 15, so south was chosen.",
        "The network delayed “promise: south #15” on its way from B to D.",
        "Node D had promises from A, D and E for ballot 24, and the highest accepted proposal reported was south #15.",
        "Node D proposed south, although its client wanted north, because a proposer must adopt the reported value with the highest ballot.",
        "Any two majorities share an acceptor, so once a value is chosen, every higher ballot finds it and proposes it again.",
      ]
    `)
  })
})

describe('byzantine', { tags: 'slow' }, () => {
  test('a lieutenant that obeys a lying commander splits the armies', () => {
    expect(sentencesOf(byzantine, 'obeys-the-commander', { seed: 2, durationMs: 320_000 })).toMatchInlineSnapshot(`
      [
        "The traitor B sent “attack” to A, C and D; “retreat” to E.",
        "Of 4 votes, including its own, node E had 3 for attack and 1 for retreat.",
        "Node E retreated with 3 of 4 votes to attack, where an attack needs 3.",
        "Disagreement: A attacked and E retreated, although both were loyal.",
        "Had E followed the votes, A and E would both have attacked.",
      ]
    `)
  })

  test.each([
    ["another's", 23, 'B'],
    ['its own', 44, 'D'],
  ])('an early decision is not blamed if %s false relay had settled it', (_whose, seed, node) => {
    const { story } = analyse(byzantine, sampleRound(byzantine, seed, 'violation'))
    expect(story.cause?.decision).toMatchObject({ node, move: { action: { kind: 'relay' } } })
  })

  test('signatures decide where they are used', () => {
    expect(sentencesOf(byzantine, 'good', { position: 'signed', durationMs: 80_000 })).toMatchInlineSnapshot(`
      [
        "The loyal commander A ordered attack.",
        "The traitor B sent “retreat” to C.",
        "Of 2 votes, including its own, node C had 1 for attack and 0 for retreat, with 1 unsigned or missing.",
        "Node C attacked, because a lieutenant attacks only if attack is the one order that bears the commander’s signature.",
        "Nobody can forge the commander’s signature, so with one traitor all loyal lieutenants end up with the same signed orders.",
      ]
    `)
  })

  test('a battle that is lost to a partition is won without it', () => {
    const { story } = analyse(byzantine, sampleRound(byzantine, 2, 'safe'))
    expect(story.steps.at(-1)?.sentence).toMatchInlineSnapshot(
      `"Without the partition, D would have attacked, as the commander had ordered."`,
    )
  })
})
