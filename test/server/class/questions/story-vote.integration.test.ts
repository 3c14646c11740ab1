// What a student's browser can learn during the vote on a story, from its socket and from the HTTP routes.

import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { formatStoredStory, STORY_RESOURCES } from '#shared/review/story/stored-story.ts'
import { voteScreenOf } from '#shared/review/story/vote-screen.ts'
import type { TranslatedVoteScreen } from '#shared/review/story/vote-screen.ts'
import { inLanguage } from '../../../helpers/in-language.ts'
import { spanishMissions } from '../../../shared/missions/spanish-missions.ts'
import { expectOk, joinAt, openClassAt, until } from '../../harness/classroom.ts'
import type { TestPage } from '../../harness/classroom.ts'
import { framesOf, framesToText, startRecordingFrames, stopRecordingFrames } from '../../harness/frames.ts'
import { startHeldServer } from '../../harness/held-server.ts'
import { joinMessyClass } from '../../harness/messy-class.ts'
import { httpRequest } from '../../harness/played-class.ts'
import { fetchStoryVote } from '../../harness/story-vote.ts'

const MISSION_ID = 'quorum-store'
const PLAYED_MS = 150_000

/** Opens the vote after a messy round of two clusters. `involved` sat in the story's cluster, `student` not. */
async function openVote() {
  let seed = 0
  const server = await startHeldServer({ newSeed: () => ++seed })
  const { clock } = server
  const opened = await openClassAt(server.url)
  const { instructor, students, addFaults } = await joinMessyClass(server.url, opened, clock, 10)
  const setup = { missionId: MISSION_ID, stage: 'guided', level: 'L2', clusterSize: 5 } as const
  await expectOk(instructor.command({ kind: 'set-up', ...setup }))
  await expectOk(instructor.command({ kind: 'brief' }))
  await expectOk(instructor.command({ kind: 'start', chaos: true }))
  addFaults()
  await clock.advance(PLAYED_MS)
  await expectOk(instructor.command({ kind: 'end' }))
  const { recordings } = await clock.advanceUntil('the end', () => instructor.all('recordings')[0])
  const { stored, story, command } = await fetchStoryVote(server.url, opened, recordings[0]!.id)
  const source = recordings[story.cluster ?? expect.fail('the class has no story of its own')]!
  const seated = await Promise.all(
    [...students.values()].map(async page => ({
      page,
      token: (await page.first('welcome')).token,
      recordingId: (await page.first('recordings')).recordings[0]!.id,
    })),
  )
  const student = seated.find(({ recordingId }) => recordingId !== source.id)!
  const involved = seated.find(({ recordingId }) => recordingId === source.id)!
  await expectOk(instructor.command({ kind: 'show', slide: { kind: 'result', part: 'cause', story: 0 } }))
  await expectOk(instructor.command(command))
  const spanish = inLanguage('es', () => formatStoredStory(stored, spanishMissions[MISSION_ID]!))
  return { server, opened, instructor, names: [...students.keys()], stored, story, spanish, source, student, involved }
}

const sentScreensOf = (page: TestPage): string[] => page.all('question').flatMap(({ voteScreen }) => voteScreen ?? [])

const screenOf = async (page: TestPage, index = 0): Promise<TranslatedVoteScreen> =>
  JSON.parse(await until('the screen', () => sentScreensOf(page)[index]))

/** The tests follow one vote in order. */
describe('the vote on the story of a messy class', () => {
  let vote: Awaited<ReturnType<typeof openVote>>
  beforeAll(async () => {
    startRecordingFrames()
    vote = await openVote()
  }, 120_000)
  afterAll(stopRecordingFrames)

  const screensAt = (isAnswered: boolean) => ({
    en: voteScreenOf(vote.story, isAnswered),
    es: voteScreenOf(vote.spanish, isAnswered),
  })

  /** Returns the parts of the answer that are in `text`. */
  function findAnswerIn(text: string): string[] {
    const { stored, story, spanish } = vote
    const sentences = [story, spanish].flatMap(({ title, steps }) => [title, ...steps.map(step => step.sentence)])
    const mistakeKey = /mistakes\.\w+/.exec(JSON.stringify(stored.content.title))![0]
    const fields = ['culprit', '"kind":"mistake"', '"isWrong":true', 'what-if']
    return [...sentences, mistakeKey, ...fields].filter(secret => text.includes(secret))
  }

  const textOnSocket = (page: TestPage): string =>
    Buffer.from(framesToText(framesOf(page.room.sessionId)), 'latin1').toString()

  test("brings the projector's screen to a student, in every language", async () => {
    expect(await screenOf(vote.student.page)).toEqual(screensAt(false))
    expect(screensAt(false).es?.legend).not.toBe(screensAt(false).en?.legend)
  })

  test('does not send it again with an answer or the second vote', async () => {
    const { page } = vote.student
    page.room.send('answer', { seq: 100_000, question: 1, option: 0, confidence: null })
    await expectOk(page.answer(100_000))
    await expectOk(vote.instructor.command({ kind: 'vote-again' }))
    await expectOk(vote.instructor.command({ kind: 'close-question', disclosure: 'votes' }))
    await page.first('question', ({ question }) => question?.disclosure === 'votes' && !question.open)
    expect(sentScreensOf(page)).toHaveLength(1)
  })

  test('brings it to a latecomer', async () => {
    const latecomer = await joinAt(vote.server.url, vote.opened.code, { role: 'student', name: 'Late' })
    expect(await screenOf(latecomer)).toEqual(screensAt(false))
  })

  test('names no mistake, student, cluster or recording in its messages', () => {
    const { story, source, names, student, instructor } = vote
    const text = JSON.stringify(student.page.all('question')) + sentScreensOf(student.page).join()
    const secrets = [story.incident!.mistake!.code, ...names, ...instructor.lobby.clusters.map(({ name }) => name)]
    expect([...secrets, source.id, '"cluster"', '"incident"'].filter(secret => text.includes(secret))).toEqual([])
  })

  test("keeps the answer off every student's socket, and the recording's id off those of other clusters", () => {
    const { student, involved, source } = vote
    expect([student, involved].flatMap(({ page }) => findAnswerIn(textOnSocket(page)))).toEqual([])
    expect([student, involved].map(({ page }) => textOnSocket(page).includes(source.id))).toEqual([false, true])
  })

  test('keeps them out of the routes that a student can call', async () => {
    const { server, opened, source, student, involved } = vote
    async function readRoutes({ token, recordingId }: Omit<typeof student, 'page'>): Promise<string> {
      const ofClass = ['', '/recordings', '/history', '/seatings', '/work/own']
      const ofStories = STORY_RESOURCES.map(resource => `/stories/${recordingId}/${resource}`)
      const paths = [
        ...[...ofClass, ...ofStories].map(path => `/api/classes/${opened.code}${path}`),
        `/api/projector/${opened.code}`,
        `/api/recordings/${recordingId}/about`,
      ]
      const responses = await Promise.all(paths.map(path => httpRequest(server.url, path, { keys: [token] })))
      return responses.map(({ text }) => text).join()
    }
    expect(await readRoutes(student)).not.toContain(source.id)
    expect(findAnswerIn((await readRoutes(student)) + (await readRoutes(involved)))).toEqual([])
    expect(findAnswerIn(await readRoutes({ ...student, token: opened.secret }))).toContain('culprit')
  })

  test('marks the mistake with the answer', async () => {
    const { instructor, student, story } = vote
    await expectOk(instructor.command({ kind: 'close-question', disclosure: 'answer' }))
    expect(await screenOf(student.page, 1)).toEqual(screensAt(true))
    expect(findAnswerIn(textOnSocket(student.page))).toEqual(expect.arrayContaining([story.title, '"kind":"mistake"']))
  })

  test('has its screen after a restart, and takes it away when it is dismissed', async () => {
    const { server, opened, student } = vote
    await server.restart()
    const page = await joinAt(server.url, opened.code, { role: 'student', name: '', token: student.token })
    expect(await screenOf(page)).toEqual(screensAt(true))
    const instructor = await joinAt(server.url, opened.code, { role: 'instructor', secret: opened.secret })
    await expectOk(instructor.command({ kind: 'dismiss' }))
    expect(await page.first('question', ({ question }) => question === null)).toEqual({
      question: null,
      voteScreen: null,
    })
  })
})
