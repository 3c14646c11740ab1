import { describe, expect, test } from 'vitest'
import {
  READING_MS_PER_WORD,
  REREAD_MS,
  RULE_STREAK_MIN,
  SKIP_MARGIN_MS,
} from '#client/model/student/card-controller.ts'
import type { DecisionCardView } from '#client/model/student/card-controller.ts'
import { LINGER_MS, REPLACED_MS } from '#client/model/student/card-state.ts'
import { CONFIRM_MS_MAX, CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { missions } from '#shared/missions/index.ts'
import type { PressVerdict } from '#shared/seat/visibility.ts'
import { DELAY, NEEDLESS, unsafe, wasteful } from '#shared/sim/model/mistake.ts'
import type { Level, MissionTypes } from '#shared/sim/model/types.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import { texts } from '#text/play'
import { seatStudent } from './seated-student.ts'

const seat = (level?: Level) => seatStudent(missions['election']!, level)
const message = (from: string, body: MissionTypes['message'] & { [field: string]: unknown }): ScriptStep => ({
  from,
  message: body,
})
const requestVote = (from: string, term: number) => message(from, { kind: 'request-vote', term })
const vote = (from: string) => message(from, { kind: 'vote', term: 1, granted: true })
const clientRequest = (id: number): ScriptStep => ({ request: { kind: 'request', id } as MissionTypes['operation'] })
const heartbeat = message('B', { kind: 'heartbeat', term: 0, seq: 1 })
const startElection: ScriptStep = { act: { kind: 'start-election' } }
const optionIds = ({ options }: DecisionCardView): string[] => options.map(({ id }) => id)

/** Seats a student in `election`, where only the card with this key unblocks the others. */
function seatWithUnblocking(key: string | null) {
  const { play } = missions['election']!
  const situations: typeof play.situations = (self, level) =>
    play.situations(self, level).map(card => ({ ...card, unblocks: card.key === key }))
  return seatStudent({ ...missions['election']!, play: { ...play, situations } })
}

describe('the situation on the card', () => {
  test('stays when a more urgent one arrives', () => {
    const student = seatWithUnblocking(null)
    student.run(clientRequest(1))
    const { situation, queue } = student.run(requestVote('B', 1))
    expect([situation?.key, ...queue.map(({ key }) => key)]).toEqual(['request 1', 'vote B 1'])
    student.cards.showNext()
    expect(student.card().situation?.key).toBe('vote B 1')
  })

  test('gives way to one that unblocks it, unless the student picks it again', () => {
    const student = seatWithUnblocking('request 2')
    student.run(clientRequest(1))
    expect(student.run(clientRequest(2)).situation?.key).toBe('request 2')
    student.cards.showNext()
    expect(student.card().situation?.key).toBe('request 1')
  })

  test('is marked as new for a while if it replaces an unanswered one', () => {
    const student = seatWithUnblocking('request 2')
    expect(student.run(clientRequest(1)).isReplacement).toBe(false)
    expect(student.run(clientRequest(2)).isReplacement).toBe(true)
    student.page.nowMs += REPLACED_MS
    expect(student.card().isReplacement).toBe(false)
  })

  test('is marked as new if it comes just after an unanswered one has gone', () => {
    const student = seat()
    expect(student.run(heartbeat, { afterMs: 13_000 }).situation).not.toBeNull()
    expect(student.run(heartbeat).situation).toBeNull()
    expect(student.run(clientRequest(1)).isReplacement).toBe(true)
  })

  test('is not marked as new after an answer, or if the student picks it', () => {
    const student = seat()
    student.run(requestVote('B', 1), clientRequest(1), clientRequest(2))
    student.press('grant-vote')
    expect(student.settle()).toMatchObject({ situation: { key: 'request 1' }, isReplacement: false })
    student.cards.showNext()
    expect(student.card()).toMatchObject({ situation: { key: 'request 2' }, isReplacement: false })
  })

  test('is one for all copies of a repeated message', () => {
    const { situation, queue } = seat().run(requestVote('B', 1), requestVote('B', 1), requestVote('B', 1))
    expect([situation?.key, queue]).toEqual(['vote B 1', []])
  })

  test('lingers after a press, and ignores presses meanwhile', () => {
    const student = seat()
    student.run(requestVote('B', 1), clientRequest(1))
    student.press('grant-vote')
    student.actions.handleOutcome('nothing left')
    student.run({ act: student.sent[0]! })
    const lingering = student.press('deny-vote', LINGER_MS - 1)
    expect([lingering.situation?.key, lingering.feedback?.kind, student.sent.length]).toEqual(['vote B 1', 'done', 1])
    student.page.nowMs += 1
    expect(student.card().situation?.key).toBe('request 1')
  })

  test('ignores a press after lingering, until the next card is rendered', () => {
    const student = seat()
    student.run(requestVote('B', 1), clientRequest(1))
    student.press('grant-vote')
    student.actions.handleOutcome('nothing left')
    student.run({ act: student.sent[0]! })
    student.page.nowMs += LINGER_MS
    student.cards.press('grant-vote')
    student.cards.press('deny-vote')
    expect(student.sent).toHaveLength(1)
  })

  test('calls a choice the last move once its situation is gone', () => {
    const student = seat()
    student.run(requestVote('B', 1))
    student.press('grant-vote')
    student.actions.handleOutcome('nothing left')
    student.run({ act: student.sent[0]! })
    expect(student.card().feedback?.text).toMatch(/^You chose/)
    student.page.nowMs += LINGER_MS
    expect(student.card().feedback?.text).toMatch(/^Your last choice/)
  })

  test('is a routine step only at a level that does not automate it', () => {
    const labelsAt = (level: Level): string[] => {
      const student = seat(level)
      const body = { kind: 'heartbeat', term: 0, seq: 1 }
      const unhandled = { n: 1, from: 'B', atMs: 0, handled: false, body }
      return student.run({ set: self => void self.inbox.push(unhandled) }).options.map(({ label }) => label)
    }
    expect([labelsAt('L0'), labelsAt('L1')]).toEqual([['Acknowledge'], []])
  })

  test('asks to adopt the term of a heartbeat that was acknowledged automatically', () => {
    const handled = { n: 1, from: 'B', atMs: 0, handled: true, body: { kind: 'heartbeat', term: 3, seq: 1 } }
    expect(optionIds(seat('L1').run({ set: self => void self.inbox.push(handled) }))).toEqual(['adopt-term'])
  })

  test('is gone while the node is down', () => {
    const student = seat()
    student.run(clientRequest(1))
    expect(student.card(true)).toMatchObject({ situation: null, options: [], queue: [] })
  })
})

describe('waiting', () => {
  test('is sent to the node, and puts the situation behind the others', () => {
    const student = seat()
    student.run(clientRequest(1), clientRequest(2))
    student.press('wait')
    expect(student.sent).toMatchObject([{ kind: 'wait' }])
    expect(student.settle()).toMatchObject({ situation: { key: 'request 2' }, isQuiet: false })
  })

  test('lasts until the node learns something new', () => {
    const student = seat()
    student.run(startElection)
    student.press('wait')
    expect(student.settle().isQuiet).toBe(true)
    student.press('wait')
    expect(student.sent).toHaveLength(1)
    expect(student.run(vote('B')).isQuiet).toBe(false)
  })

  test.each([
    ['guided', ['B'], REREAD_MS - 1, true],
    ['guided', ['B', 'C'], REREAD_MS - 1, false],
    ['unguided', ['B'], REREAD_MS - 1, false],
    ['unguided', ['B', 'C'], REREAD_MS - 1, false],
    ['unguided', ['B', 'C'], REREAD_MS, true],
  ] as const)(
    'in the %s stage with new votes of %j is accepted after %i ms, and lasts: %s',
    (stage, voters, afterMs, isQuiet) => {
      const student = seatStudent(missions['election']!, 'L2', stage)
      student.run(startElection)
      student.run(...voters.map(vote))
      expect(student.press('wait', afterMs).feedback?.kind).toBe('done')
      expect([student.sent.length, student.settle().isQuiet]).toEqual([1, isQuiet])
    },
  )

  test('ends with a remark in the stage whose cards state no facts', () => {
    const student = seatStudent(missions['election']!, 'L2', 'unguided')
    student.run(startElection)
    student.press('wait')
    student.settle()
    expect(student.run(vote('B')).feedback?.kind).toBe('remark')
  })

  test('is still acknowledged on the next card', () => {
    const student = seat()
    student.run(clientRequest(1), clientRequest(2))
    student.press('wait')
    expect(student.settle().feedback?.text).toMatch(/^Your last choice/)
  })

  test('does not count if the page is offline', () => {
    const student = seat()
    student.run(clientRequest(1))
    student.page.isLive = false
    expect(student.press('wait')).toMatchObject({ isQuiet: false, feedback: null })
  })

  test("is restored from the node's queue after a reload", () => {
    const [before, reloaded] = [seat(), seat()]
    for (const student of [before, reloaded]) student.run(clientRequest(1))
    before.press('wait')
    reloaded.cards.handleOutcome({ waiting: before.sent })
    expect(reloaded.card().isQuiet).toBe(true)
  })

  test('lets the student skip ahead until shortly before the deadline', () => {
    const student = seat()
    const deadlineMs = student.run(clientRequest(1)).situation!.deadlineMs!
    student.press('wait')
    const isDue = student.cards.watchForDecision()
    const isDueAt = (clockMs: number): boolean =>
      isDue({ ...student.self(), memory: { ...student.self().memory, electionTimerStartedAtMs: clockMs }, clockMs })
    expect([-1, 0].map(offsetMs => isDueAt(deadlineMs - SKIP_MARGIN_MS + offsetMs))).toEqual([false, true])
  })
})

describe('a press', () => {
  test('is sent once, however often it is repeated before the node performs it', () => {
    const student = seat()
    student.run(requestVote('B', 1))
    for (const afterMs of [0, 100, 5_000]) student.press('grant-vote', afterMs)
    expect(student.sent).toMatchObject([{ kind: 'grant-vote' }])
  })

  test('on an option with a warning needs a second one, neither too soon nor too late', () => {
    const student = seat()
    student.run(clientRequest(1))
    expect(student.press('serve').feedback?.kind).toBe('alert')
    student.press('serve', CONFIRM_MS_MIN - 1)
    student.run({ afterMs: 1 })
    student.press('serve', CONFIRM_MS_MAX)
    expect(student.sent).toMatchObject([{ kind: 'warned' }, { kind: 'warned' }])
    student.press('serve', CONFIRM_MS_MIN)
    expect(student.sent.slice(2)).toEqual([{ kind: 'serve', request: 1 }])
  })

  test('confirms a warning after any delay while the round stands still', () => {
    const student = seat()
    student.run(clientRequest(1))
    student.press('serve')
    student.press('serve', 10 * CONFIRM_MS_MAX)
    expect(student.sent).toMatchObject([{ kind: 'warned' }, { kind: 'serve' }])
  })

  test('does not confirm the warning about another client', () => {
    const student = seat()
    student.run(clientRequest(1), clientRequest(2))
    student.press('serve')
    student.cards.showNext()
    student.press('serve', CONFIRM_MS_MIN)
    expect(student.sent).toMatchObject([{ kind: 'warned' }, { kind: 'warned' }])
  })

  test.each([
    ['is cancelled', (student: ReturnType<typeof seat>) => student.cards.cancel()],
    ['came before a crash', (student: ReturnType<typeof seat>) => void student.card(true)],
  ])('does not confirm a warning that %s', (_what, interrupt) => {
    const student = seat()
    student.run(clientRequest(1))
    student.press('serve')
    interrupt(student)
    student.press('serve', CONFIRM_MS_MIN)
    expect(student.sent.map(({ kind }) => kind)).not.toContain('serve')
  })

  test('gets no warning in the unguided stage, where that would give the answer away', () => {
    const student = seatStudent(missions['election']!, 'L2', 'unguided')
    student.run(clientRequest(1))
    student.press('serve')
    expect(student.sent).toEqual([{ kind: 'serve', request: 1 }])
  })

  test('gets no warning at L0', () => {
    const student = seat('L0')
    student.run(clientRequest(1))
    student.press('serve')
    expect(student.sent).toEqual([{ kind: 'serve', request: 1 }])
  })

  test('on an option with further options shows those, and a way back', () => {
    const student = seat('L0')
    const first = student.run(clientRequest(1))
    expect(optionIds(student.press('redirect'))).toEqual(['B', 'C', 'D', 'E', 'back'])
    expect(optionIds(student.press('back'))).toEqual(optionIds(first))
    student.press('redirect')
    student.press('D')
    expect(student.sent).toEqual([{ kind: 'redirect', request: 1, to: 'D' }])
  })
})

describe('a rule', () => {
  const RIGHT: PressVerdict = { mistake: null }

  /** Presses an option on a new client's card once for each verdict, and returns whether the next rule is folded. */
  function isFoldedAfter(verdicts: readonly (PressVerdict | undefined)[], student = seat('L0'), option = 'serve') {
    for (const [n, verdict] of verdicts.entries()) {
      student.run(clientRequest(n))
      student.press(option)
      student.settle(verdict)
    }
    return student.run(clientRequest(verdicts.length)).isRuleFolded
  }

  const streak = Array.from({ length: RULE_STREAK_MIN }, () => RIGHT)

  test.each([
    ['is folded away after a few right answers', streak, true],
    ['stays until then', streak.slice(1), false],
    ['stays after presses that do not count', streak.map(() => undefined), false],
    ['stays if a mistake interrupts the right answers', streak.toSpliced(1, 0, { mistake: NEEDLESS }), false],
    ['returns after a mistake', [...streak, { mistake: NEEDLESS }], false],
  ])('%s', (_title, verdicts, isFolded) => expect(isFoldedAfter(verdicts)).toBe(isFolded))

  test('returns after a press that met a warning', () => {
    const student = seat()
    student.run(heartbeat)
    expect(isFoldedAfter(streak, student, 'redirect')).toBe(true)
    student.press('serve')
    expect(student.settle({ mistake: unsafe('any', {}) }).isRuleFolded).toBe(false)
  })
})

describe('a wasteful move', () => {
  const WRONG_REDIRECT = { mistake: wasteful('wrongRedirect', { to: 'B' }) }

  /** Presses an option on the first of two cards. */
  function pressFirst(option = 'redirect', student = seat()) {
    student.run(heartbeat, clientRequest(1))
    student.press(option)
    student.run(requestVote('C', 2))
    return student
  }

  test('is explained on the next card, for as long as that takes to read', () => {
    const student = pressFirst()
    const { situation, feedback } = student.settle(WRONG_REDIRECT)
    expect([situation?.key, feedback?.kind]).toEqual(['vote C 2', 'mistake'])
    expect(feedback?.text).toMatch(/^\*\*Your last choice was wrong\.\*\* .* sent a client to B/)
    student.page.nowMs = READING_MS_PER_WORD * feedback!.text.split(' ').length - 1
    expect(student.card().feedback).toEqual(feedback)
    student.page.nowMs += 1
    expect(student.card().feedback).toBeNull()
  })

  test('is explained by its advice, if it has any', () => {
    const election = missions['election']!
    const describeMistake = () => ({ sentence: 'It erred.', advice: 'Serve.' })
    const student = pressFirst('redirect', seatStudent({ ...election, view: { ...election.view, describeMistake } }))
    expect(student.settle(WRONG_REDIRECT).feedback?.text).toBe(texts.card.wasteful({ reason: 'Serve.' }))
  })

  test('may be a Wait', () => {
    const { feedback } = pressFirst('wait').settle({ mistake: DELAY })
    expect(feedback?.text).toBe(texts.card.wasteful({ reason: texts.card.needlessWait }))
  })

  test('is not called the last move after another one', () => {
    const student = pressFirst()
    student.settle(WRONG_REDIRECT)
    expect(student.press('deny-vote').feedback?.kind).toBe('done')
  })

  test('gets no remark if the score accepts it', () => {
    const student = seat()
    student.run(requestVote('B', 1))
    student.press('deny-vote')
    expect(student.settle({ mistake: null }).feedback?.kind).toBe('done')
  })
})

describe('a shortcut on the board', () => {
  test('shows why the node would refuse it, and sends nothing', () => {
    const student = seat()
    student.card()
    student.cards.act({ kind: 'become-leader' })
    expect([student.card().feedback?.kind, student.sent]).toEqual(['alert', []])
  })

  test('opens a form for missing numbers, and acts only when that is submitted', () => {
    const student = seat()
    student.card()
    student.cards.act({ kind: 'set-timeout' })
    expect([student.card().form?.fields.map(({ name }) => name), student.sent]).toEqual([['timeoutMs'], []])
    student.cards.submitForm({ timeoutMs: 30_000 })
    expect([student.card().form, student.sent]).toEqual([null, [{ kind: 'set-timeout', timeoutMs: 30_000 }]])
  })
})

test('a card numbers its options anew once the chosen one has been replaced', () => {
  const student = seatStudent(missions['quorum-store']!)
  const keys = ({ options }: DecisionCardView) => Object.fromEntries(options.map(({ id, shortcut }) => [shortcut, id]))
  const write = { kind: 'write', key: 'x', value: '7', readQuorum: 1, writeQuorum: 5 }
  expect(keys(student.run({ request: write }))).toMatchObject({ 1: 'store' })
  student.press('store')
  expect(keys(student.settle())).toMatchObject({ 1: 'reply-ok' })
})
