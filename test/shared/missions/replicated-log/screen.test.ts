import { describe, expect, test } from 'vitest'
import { backlogOf } from '#shared/analysis/decisions/backlog.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import type { ReplicatedLog, Self } from '#shared/missions/replicated-log/types.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import type { GlobalState } from '#shared/sim/model/view/screen.ts'
import { inSpanish } from '../in-spanish.ts'
import { misfitsIn } from '../misfits.ts'
import { append, mission, node } from './node.ts'

const marksOf = (self: Self) => replicatedLog.drawing!(self, CANVASES[0], null).marks
const wordsOf = (self: Self): string[] => marksOf(self).flatMap(mark => (mark.kind === 'text' ? mark.text : []))
const boxesOf = (self: Self, tone: string): number =>
  marksOf(self).filter(mark => mark.kind === 'box' && mark.tone === tone).length

describe('the desk', () => {
  test('holds out the older of two letters, since the later builds on it', () => {
    const a = node([1])
    const hot = () => a.desk().cards.find(({ state }) => state === 'hot')?.message.n
    const [first, second] = [a.hears('B', append(1, [1, 1], 1)), a.hears('B', append(1, [2, 1], 1))]
    expect(hot()).toBe(first)
    a.does({ kind: 'take', letter: first, durable: true })
    expect(hot()).toBe(second)
    a.does({ kind: 'take', letter: second, durable: true })
    expect(hot()).toBeUndefined()
  })

  test('offers to cut for a late letter as for one that differs, and says what would be lost', () => {
    for (const message of [append(2, [1, 1], 1, 1), append(2, [2, 1], 1)]) {
      const a = node([1, 1, 1, 1])
      a.hears('B', message)
      expect(a.desk().cards[0]?.buttons.map(({ label, consequence }) => [label, consequence])).toEqual([
        ['Take', null],
        ['Say no', null],
        ['Cut and take', 'you lose entries 3 to 4'],
      ])
    }
  })

  test('warns of a commit without a majority, and not of one of an older term', () => {
    const a = node([1, 2], 3)
    a.leads()
    a.self.memory.commit = 1
    for (const peer of ['B', 'C']) a.hears(peer, { kind: 'ok', term: 4, match: 2 })
    expect(a.desk().view.hint).toContain('Wait until a majority has an entry of term 4')
    expect(a.desk().dock.map(({ action, consequence, warning }) => [action, consequence, warning !== null])).toEqual([
      [{ kind: 'commit', index: 2 }, 'term 2, on 3 of 5', false],
      [{ kind: 'commit', index: 3 }, 'term 4, on 1 of 5', true],
    ])
  })

  test.each([1, 5, 9])('has a key for entry %i of nine that wait, when a majority has it', match => {
    const a = node([1, 1, 1, 1, 1, 1, 1, 1])
    a.leads()
    for (const peer of ['B', 'C']) a.hears(peer, { kind: 'ok', term: 2, match })
    const keys = a.desk().dock.map(({ action }) => action)
    expect(keys).toHaveLength(3)
    expect(keys).toContainEqual({ kind: 'commit', index: match })
  })

  test('an entry keeps its key while others come and go', () => {
    const a = node([1, 1])
    const keyOf = (index: number) => a.desk().dock.find(({ action }) => action['index'] === index)
    a.leads()
    const { id, shortcut } = keyOf(3)!
    a.does({ kind: 'commit', index: 1 })
    a.self.disk.log.push({ written: 4, term: 2, command: null })
    expect(keyOf(3)).toMatchObject({ id, shortcut })
    expect(a.desk().dock.map(key => key.shortcut)).toEqual([5, 6, 7])
  })

  test('one no speaks for all letters that do not fit, until entries are taken', () => {
    const a = node([1, 1, 1])
    const asked = (level: 'L0' | 'L2') => backlogOf(mission, level, a.self).rule
    const first = a.hears('B', append(2, [4, 2]))
    a.hears('B', append(2, [3, 2], 1))
    a.does({ kind: 'refuse', letter: first })
    expect(a.desk().cards.filter(({ state }) => state === 'hot' || state === 'new')).toEqual([])
    expect(asked('L0')).toBeNull()
    const again = a.hears('B', append(2, [5, 2]))
    expect([asked('L0'), asked('L2')]).toEqual(['refuse-again', null])
    a.does({ kind: 'refuse', letter: again })
    a.does({ kind: 'cut', letter: a.hears('B', append(2, [1, 1], 4)), durable: true })
    a.hears('B', append(2, [7, 2]))
    expect(asked('L2')).toBe('refuse')
  })

  test.each([2, 3])('tells of an answer whose entry is cut off, and of no other: cut at %i', cutAt => {
    const a = node([1, 1, 1])
    const operation = { kind: 'write', customer: 1, number: 1, key: 'x', value: 59 } as const
    a.self.disk.log[1]!.command = operation
    a.self.requests.push({ n: 1, operation, atMs: 0, deadlineAtMs: 9 })
    a.self.memory.commit = 2
    a.does({ kind: 'apply' })
    a.does({ kind: 'answer', request: 1 })
    a.does({ kind: 'cut', letter: a.hears('B', append(2, [cutAt - 1, 1], 1)), durable: true })
    expect(a.desk().view).toMatchObject(
      cutAt === 2
        ? {
            prompt: 'You told a client that “put x=59” was done. It is gone.',
            incorrectReplies: ['put x=59: ok, entry 2'],
          }
        : { prompt: null, incorrectReplies: [] },
    )
    expect(wordsOf(a.self).includes('was committed, is gone')).toBe(cutAt === 2)
  })
})

describe('the drawing', () => {
  test('shows of a candidate its last entry alone, and which own entries it lacks', () => {
    const a = node([1, 1, 3, 3, 3])
    a.self.memory.commit = 2
    a.hears('D', { kind: 'ask-vote', term: 5, last: { index: 4, term: 4 } })
    expect(['own', 'leaving', 'told'].map(tone => boxesOf(a.self, tone))).toEqual([2, 2, 1])
    expect(wordsOf(a.self)).toEqual(expect.arrayContaining(['term 4', 'ends', 'not in the log of D']))
  })

  test('says for a while that entries were cut off', () => {
    const a = node([1, 1, 1])
    a.does({ kind: 'cut', letter: a.hears('B', append(2, [1, 1], 1)), durable: true })
    expect(wordsOf(a.self)).toContain('you cut off 2 entries here')
    a.self.clockMs += 13_000
    expect(wordsOf(a.self).join()).not.toContain('cut off')
  })

  test('draws the candidate whose card has the keys', () => {
    const a = node([1, 1, 1])
    for (const from of ['E', 'B']) a.hears(from, { kind: 'ask-vote', term: 2, last: { index: 1, term: 1 } })
    expect(replicatedLog.drawing!(a.self, CANVASES[0], null, a.self.inbox[0]).marks).toContainEqual(
      expect.objectContaining({ text: 'not in the log of E' }),
    )
  })

  test('keeps what earlier letters told, and draws no cut for a letter that does not fit', () => {
    const a = node([1, 1, 1, 1])
    a.does({ kind: 'refuse', letter: a.hears('B', append(2, [3, 2], 1)) })
    a.hears('B', append(2, [4, 2]))
    expect(['told', 'leaving'].map(tone => boxesOf(a.self, tone))).toEqual([2, 0])
  })

  test('has room for seven logs of twelve entries, wherever the cut is', () => {
    for (let index = 0; index < 12; index++) {
      const a = node([1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7], 8, 7)
      Object.assign(a.self.memory, { commit: index, match: { C: 12, D: 9, E: 3, F: 12, G: 7 } })
      a.hears('B', append(8, [index, a.terms()[index - 1] ?? 0], 1))
      expect(wordsOf(a.self)).toEqual(expect.arrayContaining(['1', '12', 'G']))
      for (const one of [mission, inSpanish['replicated-log']!])
        for (const canvas of CANVASES) expect(misfitsIn(one.drawing!(a.self, canvas, null).marks, canvas)).toEqual([])
    }
  })
})

describe('the reveal', () => {
  const truthOf = (...selves: Self[]): GlobalState<ReplicatedLog> => ({
    nodes: selves.map((self, seat) => ({ self: { ...self, id: 'ABCDE'.charAt(seat) }, state: 'ok' })),
    link: () => 'open',
  })
  const { review, surprise } = replicatedLog.debrief!

  test('names the committed entry that a candidate lacked', () => {
    const a = node([1, 1, 1])
    const message = a.hears('B', { kind: 'ask-vote', term: 2, last: { index: 1, term: 1 } })
    a.self.memory.commit = 2
    expect(review(a.self, { kind: 'grant', letter: message }, truthOf(a.self, node([1]).self))).toMatchObject({
      actual: 'Your log was more up to date: 3 entries, last term 1. B lacked the committed entry 2.',
      suitedActual: false,
    })
  })

  test('tells a leader that is cut off which of its entries the next one lacks', () => {
    const [a, b] = [node([1]), node([1], 2)]
    for (const one of [a, b]) one.leads()
    expect(surprise(a.self, truthOf(a.self, b.self, node([1]).self))?.headline).toEqual([
      'You kept your entry 2.',
      'B led without it.',
    ])
    expect(surprise({ ...b.self, id: 'B' }, truthOf(a.self, b.self, node([1]).self))).toBeNull()
  })
})
