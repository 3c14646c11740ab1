import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { isAllowedBy } from '#shared/missions/paxos/proposals.ts'
import { GATES } from '#shared/missions/paxos/types.ts'
import type { Gate, Message, Report } from '#shared/missions/paxos/types.ts'
import { court } from '../court.ts'

const under = (number: number, gate: Gate): Report => ({ number, gate })

/** A claim among five nodes, and facts about flight 7. What is on disk at time 0 is a start position's. */
function trial(invariant: string, atMs = 1) {
  const one = court(missions['paxos']!, invariant)
  const cause = { before: [], because: [] }
  const writes = (nodes: string, promised: number, accepted: Report, flight = 7): void => {
    for (const node of nodes)
      one.lay(atMs, { ...cause, kind: 'stored', node, disk: { slots: [{ flight, promised, accepted }] } })
  }
  return {
    ...one,
    writes,
    accept: (nodes: string, number: number, gate: Gate) => writes(nodes, number, under(number, gate)),
    sends: (from: string, message: Message) => one.says(atMs, from, 'E', message),
    tells: (gate: Gate, flight = 7) => one.answers(atMs, 'A', { kind: 'gate', flight, gate } as { kind: string }),
    wishes(wish: Gate, flight = 7) {
      const operation = { kind: 'gate', flight, wish }
      const request = { request: 'c0/1', customer: 0, local: 1, hop: 0, deadlineAtMs: 60_000 }
      one.lay(atMs, { ...cause, ...request, kind: 'requested', node: 'B', operation })
    },
    said: () => one.verdicts.map(({ sentence }) => sentence),
  }
}

describe('agreement', () => {
  test('breaks with the write that completes a second majority, though the first is overwritten', () => {
    const { accept, said } = trial('agreement')
    accept('ABC', 11, 'north')
    accept('CD', 25, 'south')
    expect(said()).toEqual([])
    accept('E', 25, 'south')
    expect(said()).toEqual([
      'Flight 7 has two gates. A, B and C accepted north #11. Then C, D and E accepted south #25.',
    ])
  })

  test('a gate that a majority holds under different numbers is not chosen, and one may be chosen twice', () => {
    const { accept, said } = trial('agreement')
    accept('AB', 11, 'north')
    accept('C', 23, 'north')
    accept('ADE', 35, 'south')
    accept('BCD', 42, 'south')
    expect(said()).toEqual([])
  })
})

describe('chosen-before-said', () => {
  test('a node counts once however often it writes, and only under one number', () => {
    const { accept, tells, said } = trial('chosen-before-said')
    accept('AB', 11, 'north')
    accept('BC', 22, 'north')
    accept('B', 11, 'north')
    tells('north')
    expect(said()).toEqual([expect.stringContaining('A told a client north for flight 7')])
  })

  test.each([
    ['north', 7, 0],
    ['south', 7, 1],
    ['north', 8, 1],
  ] as const)('north is chosen for flight 7: to say %s for %i breaks it %i times', (gate, flight, times) => {
    const { accept, tells, said } = trial('chosen-before-said')
    accept('CDE', 13, 'north')
    tells(gate, flight)
    expect(said()).toHaveLength(times)
  })
})

describe('promise-kept', () => {
  const promise = (number: number): Message => ({ kind: 'promise', flight: 7, number, accepted: null })
  const accepted = (number: number, flight = 7): Message => ({ kind: 'accepted', flight, number, gate: 'west' })

  test('neither a crash nor a lower promise frees a node', () => {
    const { sends, crashes, said } = trial('promise-kept')
    sends('A', promise(23))
    crashes(0, 'A')
    sends('A', promise(14))
    for (const fine of [accepted(23), accepted(14, 8)]) sends('A', fine)
    sends('B', accepted(14))
    expect(said()).toEqual([])
    for (const number of [14, 32]) sends('A', accepted(number))
    expect(said()).toEqual(['A promised 23 for flight 7, and then accepted 14.'])
  })

  test('to accept is to promise, though the prepare never came', () => {
    const { sends, said } = trial('promise-kept')
    for (const number of [23, 23, 14]) sends('A', accepted(number))
    expect(said()).toEqual(['A promised 23 for flight 7, and then accepted 14.'])
  })

  test('a prepare is a promise to oneself, and to accept of oneself is to accept', () => {
    const { sends, accept, said } = trial('promise-kept')
    sends('B', { kind: 'prepare', flight: 7, number: 22 })
    sends('B', accepted(14))
    sends('A', promise(23))
    accept('A', 11, 'west')
    expect(said()).toEqual([
      'B promised 22 for flight 7, and then accepted 14.',
      'A promised 23 for flight 7, and then accepted 11.',
    ])
  })
})

describe('adopt-highest', () => {
  /** What is said when A, whose own disk has `own`, gets these promises of 31 and proposes a gate. */
  function proposes(gate: Gate, own: Report, ...promises: [from: string, Report, number?: number][]): string[] {
    const { writes, hears, sends, said } = trial('adopt-highest')
    writes('A', 31, own)
    for (const [from, accepted, number = 31] of promises)
      hears(0, 'A', from, { kind: 'promise', flight: 7, number, accepted } as Message)
    sends('A', { kind: 'accept', flight: 7, number: 31, gate })
    return said()
  }
  const [south, west] = [under(14, 'south'), under(22, 'west')]

  test('the highest report decides, not the most common one, and the own disk reports too', () => {
    expect(proposes('west', south, ['B', south], ['C', west])).toEqual([])
    expect(proposes('south', west, ['B', south], ['C', south])).toEqual([
      'A proposed south #31 for flight 7. No majority of its 3 promises allowed that: the highest report was west #22.',
    ])
  })

  test('a proposer need not count a promise that it does not need', () => {
    expect(proposes('north', null, ['B', west], ['C', null], ['D', null])).toEqual([])
    expect(proposes('north', null, ['B', west], ['C', null], ['D', south])).toHaveLength(1)
  })

  test('a copy of a promise, and a promise of an older number, make no majority', () => {
    expect(proposes('north', null, ['B', null], ['B', null], ['C', null, 21])).toEqual([
      'A proposed north #31 for flight 7. It had 2 of the 3 promises that it needed.',
    ])
  })

  test('what is allowed is what trying every majority finds, for all reports of up to five promises', () => {
    const kinds = [null, south, west, under(25, 'south')]
    const lists = (length: number): Report[][] =>
      length === 0 ? [[]] : lists(length - 1).flatMap(rest => kinds.map(one => [one, ...rest]))
    const byTrying = (reports: Report[], gate: Gate): boolean =>
      Array.from({ length: 1 << reports.length }, (_, bits) => reports.filter((_one, at) => (bits >> at) & 1)).some(
        some =>
          some.length >= 3 &&
          (some.filter(one => one !== null).toSorted((a, b) => b.number - a.number)[0]?.gate ?? gate) === gate,
      )
    const differ = [2, 3, 4, 5]
      .flatMap(lists)
      .filter(reports => GATES.some(gate => isAllowedBy(reports, gate, 3) !== byTrying(reports, gate)))
    expect(differ).toEqual([])
  })
})

test('validity: a wish at any node will do, one for another flight will not', () => {
  const { wishes, accept, said } = trial('validity')
  wishes('north')
  wishes('west', 8)
  accept('CDE', 13, 'north')
  accept('CD', 24, 'west')
  expect(said()).toEqual([])
  accept('E', 24, 'west')
  expect(said()).toEqual([
    'D proposed west #24 for flight 7, and it came to be chosen. No client had wanted that gate.',
  ])
})

test('validity names who made a gate up, and not who had to adopt it', () => {
  const { wishes, accept, said } = trial('validity')
  wishes('north')
  accept('C', 11, 'west')
  accept('CDE', 24, 'west')
  expect(said()).toEqual([
    'A proposed west #11 for flight 7, and it came to be chosen. No client had wanted that gate.',
  ])
})

test('validity shows who made a gate up by one write, however many nodes accepted that proposal', () => {
  const { accept, verdicts } = trial('validity')
  accept('AB', 11, 'west')
  accept('CDE', 24, 'west')
  expect(verdicts.map(({ witness }) => witness)).toEqual([[0, 2, 3, 4]])
})

test('validity: the gates of a start position were wished for before the round', () => {
  const { accept, said } = trial('validity', 0)
  accept('CDE', 15, 'west')
  expect(said()).toEqual([])
})
