import { describe, expect, onTestFinished, test } from 'vitest'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { firstLesson, missionLesson } from '#shared/lesson/plans/presets.ts'
import { encodeMove } from '#shared/puzzles/moves.ts'
import { findPuzzle } from '#shared/puzzles/registry.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { createTestClass, expectOk, joinAt, startTestServer, textOf } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

const DROP_TO_B = 'drop A>B store A1 #1'
const DROP_TO_C = 'drop A>C store A1 #1'

let seq = 1_000
function attack(page: TestPage, moves: unknown, puzzle = 'stale-read') {
  page.room.send('attack', { seq: ++seq, puzzle, moves })
  return page.answer(seq)
}

async function startPuzzle(plan = firstLesson) {
  const store = { ...memoryStore(), close: () => Promise.resolve() }
  let server = await startTestServer({ store })
  onTestFinished(() => server.stop())
  const { opened, instructor, students } = await createTestClass(server.url, 2)
  await expectOk(instructor.command({ kind: 'session', plan }))
  await expectOk(instructor.command({ kind: 'session-go', step: 1, cue: 0 }))
  const get = async <Body>(path: string): Promise<Body> =>
    (await httpRequest<Body>(server.url, path, { keys: [opened.secret] })).body
  const projected = () => get<ProjectorView>(`/api/projector/${opened.code}`)
  return {
    instructor,
    ada: students[0]!,
    ben: students[1]!,
    projected,
    work: () => get(`/api/classes/${opened.code}/work`),
    winners: async () => (await projected()).activeSlide?.submissionCount,
    /** Resolves to the instructor's new page. */
    async restart(): Promise<TestPage> {
      await server.stop()
      server = await startTestServer({ store })
      const page = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
      page.countFrom((await page.first('instructorWelcome')).nextSeq)
      return page
    },
  }
}

describe('an attack in a class', () => {
  test('counts once for each student who wins', async () => {
    const { ada, ben, winners } = await startPuzzle()
    await Promise.all([[DROP_TO_C], [DROP_TO_B, DROP_TO_C]].map(moves => expectOk(attack(ada, moves))))
    expect(await winners()).toBe(1)
    await expectOk(attack(ben, [DROP_TO_C]))
    expect(await winners()).toBe(2)
  })

  test.each([
    ['attack-fails', [DROP_TO_B], 'stale-read'],
    ['unknown-move', [DROP_TO_C, 'pause A 400'], 'stale-read'],
    ['move-without-effect', [DROP_TO_C, 'drop A>C <b>hello</b> #1'], 'stale-read'],
    ['too-many-moves', [DROP_TO_B, DROP_TO_C, 'drop B>A store-ack A1 #1'], 'stale-read'],
    ['puzzle-closed', [DROP_TO_B, DROP_TO_C], 'second-opinion'],
  ] as const)('does not count if it is refused with %s', async (code, moves, puzzle) => {
    const { ada, winners } = await startPuzzle()
    expect(await attack(ada, moves, puzzle)).toEqual({ ok: false, reason: textOf({ code }) })
    expect(await winners()).toBe(0)
  })

  test.each([
    ['no list', DROP_TO_C],
    ['a long code', ['x'.repeat(121)]],
    ['a long list', Array.from({ length: 13 }, () => 'x')],
  ])('is refused by its schema if it has %s', async (_fault, moves) => {
    const { ada } = await startPuzzle()
    await attack(ada, moves)
    expect(ada.all('nack')).toMatchObject([{ error: { code: 'invalid-field' } }])
  })

  test('does not count after a flood, which leaves other students unaffected', async () => {
    const { ada, ben, winners } = await startPuzzle()
    for (let count = 0; count < 10; count++) await attack(ada, [DROP_TO_B])
    expect(await attack(ada, [DROP_TO_C])).toEqual({ ok: false, reason: textOf({ code: 'too-many-requests' }) })
    await expectOk(attack(ben, [DROP_TO_C]))
    expect(await winners()).toBe(1)
  })

  test('reaches no other page before it is shown', async () => {
    const { instructor, ada, ben, projected } = await startPuzzle()
    await expectOk(attack(ada, [DROP_TO_C]))
    await expectOk(instructor.command({ kind: 'real-names', on: true }))
    await expect.poll(() => ben.lobby.realNames).toBe(true)
    expect(JSON.stringify([ben.lobby, ben.all('question'), await projected()])).not.toContain('drop A')
  })

  test('is shown without its needless move, its author or the right answer', async () => {
    const { instructor, ada, ben, projected } = await startPuzzle()
    await expectOk(attack(ada, [DROP_TO_B, DROP_TO_C]))
    await expectOk(instructor.command({ kind: 'predict-attack' }))
    const { question } = await ben.first('question')
    expect(question).toMatchObject({ puzzle: { attack: [DROP_TO_C] }, correctAnswer: null })
    expect(JSON.stringify([question, await projected()])).not.toContain((await ada.first('welcome')).student)
  })

  test('still counts, and is the one shown, after a restart', async () => {
    const { ada, winners, projected, restart } = await startPuzzle(missionLesson('election'))
    const moves = ['partition A 6400']
    expect(findPuzzle('old-leader')?.attack.map(encodeMove)).not.toEqual(moves)
    await expectOk(attack(ada, moves, 'old-leader'))
    const instructor = await restart()
    expect(await winners()).toBe(1)
    await expectOk(instructor.command({ kind: 'show-attack' }))
    expect((await projected()).activeSlide?.slide).toMatchObject({ attack: moves })
  })

  test('does not replace the attack that the class has already seen', async () => {
    const { instructor, ada, projected } = await startPuzzle(missionLesson('election'))
    await expectOk(instructor.command({ kind: 'show-attack' }))
    await expectOk(attack(ada, ['partition A 6400'], 'old-leader'))
    await expectOk(instructor.command({ kind: 'predict-attack' }))
    expect((await projected()).question?.puzzle?.attack).toEqual(findPuzzle('old-leader')?.attack.map(encodeMove))
  })

  test('changes nothing in the gradebook', async () => {
    const { ada, work } = await startPuzzle()
    const before = await work()
    expect(before).toHaveProperty('students.length', 2)
    await expectOk(attack(ada, [DROP_TO_C]))
    expect(await work()).toEqual(before)
  })
})

test.each([
  ['second-opinion', { ok: true }],
  ['no-such-puzzle', { ok: false, reason: textOf({ code: 'content-not-found' }) }],
])('a lesson starts only if its puzzle exists: %s', async (puzzle, reply) => {
  const { instructor } = await startPuzzle()
  const plan: LessonPlan = {
    ...firstLesson,
    steps: [{ kind: 'puzzle', minutes: 5, cues: [{ kind: 'puzzle', puzzle }] }],
  }
  expect(await instructor.command({ kind: 'session', plan })).toEqual(reply)
})
