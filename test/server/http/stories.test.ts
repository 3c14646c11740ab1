import { describe, expect, test, vi } from 'vitest'
import { StoreError } from '#server/store/types.ts'
import { StoryService } from '#server/stories/story-service.ts'
import { runInStoryThread } from '#server/stories/threads.ts'
import { ABANDONED_AFTER_MS } from '#shared/lesson/plans/clock.ts'
import type { StoredStory, StoryBatch, StoryResource } from '#shared/review/story/stored-story.ts'
import { expectOk } from '../harness/classroom.ts'
import { startHeldServer } from '../harness/held-server.ts'
import { pausedLesson } from '../harness/lesson.ts'
import { httpRequest } from '../harness/played-class.ts'
import { memoryStore } from '../store/memory.ts'

/** Ends a round in which node C of the second cluster became the leader without a majority. */
async function endRound({ canStore = true } = {}) {
  const store = memoryStore()
  const saveStories = vi.fn<typeof store.saveStories>(store.saveStories)
  if (!canStore) saveStories.mockRejectedValueOnce(new StoreError('storage-failed', 'The disk failed.'))
  const time = { aheadMs: 0 }
  const readClass = vi.fn<typeof store.readClass>(store.readClass)
  const readRecording = vi.fn<typeof store.readRecording>(store.readRecording)
  const readShare = vi.fn<typeof store.readShare>(store.readShare)
  const server = await startHeldServer({
    store: { ...store, saveStories, readClass, readRecording, readShare },
    wallMs: () => Date.now() + time.aheadMs,
  })
  const { opened, instructor, students } = await pausedLesson(server.url, server.clock)
  await server.apply(instructor.command({ kind: 'end' }))
  const ids = (await instructor.first('recordings')).recordings.map(({ id }) => id)
  await expect.poll(() => saveStories).toHaveBeenCalledTimes(canStore ? 2 : 1)
  const get = <Body>(path: string, key: string) => httpRequest<Body>(server.url, `/api/${path}`, { keys: [key] })
  async function request(resource: StoryResource, key = opened.secret) {
    for (;;) {
      const response = await get<StoryBatch>(`classes/${opened.code}/stories/${ids[0]}/${resource}`, key)
      if (response.status !== 202) return response
    }
  }
  return {
    ...{ store, saveStories, readClass, readRecording, readShare, get, server, time, instructor, request, ...opened },
    token: (await students[0]!.first('welcome')).token,
    featured: async () => (await request('featured')).body.stories[0],
    openingOf: async (cluster: number, key: string) =>
      (await get<{ story?: StoredStory }>(`recordings/${ids[cluster]}/about`, key)).body.story,
  }
}

const MISTAKE = { cluster: 1, incident: { node: 'C' } }

describe('the stories of a round', () => {
  test('are built once, when it ends', async () => {
    const { server, saveStories, featured } = await endRound()
    await server.restart()
    expect(await featured()).toMatchObject(MISTAKE)
    expect(saveStories).toHaveBeenCalledTimes(2)
  })

  test('are the same if a restarted server must build them from the recordings', async () => {
    const { server, saveStories, request } = await endRound({ canStore: false })
    await server.crashAndRestart()
    expect((await request('first')).body).toEqual(JSON.parse(saveStories.mock.calls[0]![2]))
  })

  test('are served from memory while the disk is full, and stored once it is not', async () => {
    const { server, saveStories, store, featured, code } = await endRound({ canStore: false })
    await server.crashAndRestart()
    saveStories.mockRejectedValue(new StoreError('storage-full', 'The disk is full.'))
    expect(await featured()).toMatchObject(MISTAKE)
    saveStories.mockImplementation(store.saveStories)
    await featured()
    expect(await store.readStories({ classId: code, round: 1 }, 'first')).not.toBeNull()
  })

  test('are served to the projector, but not to a student', async () => {
    const { instructor, request, token } = await endRound()
    const { links } = await instructor.first('instructorWelcome')
    expect([(await request('first', links!.projector)).status, (await request('first', token)).status]).toEqual([
      200, 403,
    ])
  })

  test("reach the projector while its network's other lookups are stuck", async () => {
    const { server, store, readClass, readShare, get, request, code, secret, token } = await endRound()
    // The server then knows the network only from the projector.
    await server.restart()
    await get(`projector/${code}`, secret)
    let release = (): void => {}
    const stuck = new Promise<null>(resolve => (release = () => resolve(null)))
    readClass.mockImplementation(id => (id === code ? store.readClass(id) : stuck))
    readShare.mockReturnValue(stuck)
    const lookups = [get('classes/222222/recordings', token), get('recordings/unknown', token)]
    await expect.poll(() => readClass).toHaveBeenCalledWith('222222')
    await expect.poll(() => readShare).toHaveBeenCalled()
    expect([(await get(`projector/${code}`, secret)).status, (await request('first')).status]).toEqual([200, 200])
    release()
    await Promise.all(lookups)
  })

  test("open their own cluster's replay, for students only once the debrief is over", async () => {
    const { openingOf, secret, token, time } = await endRound()
    expect(await openingOf(1, secret)).toMatchObject(MISTAKE)
    expect([await openingOf(0, secret), await openingOf(1, token)]).toEqual([undefined, undefined])
    time.aheadMs = 2 * ABANDONED_AFTER_MS
    expect(await openingOf(1, token)).toMatchObject(MISTAKE)
  })

  test('open the replay of every cluster that has one, if the round is of an earlier version', async () => {
    const { store, code, secret, readRecording, openingOf } = await endRound({ canStore: false })
    const stories = [{ cluster: 1 }, { cluster: 0 }]
    await store.saveStories({ classId: code, round: 1 }, 'first', JSON.stringify({ stories }))
    expect(await openingOf(0, secret)).toBeUndefined()
    readRecording.mockImplementation(async id => {
      const row = await store.readRecording(id)
      return row && { ...row, header: { ...(row.header as object), missionVersion: 0 } }
    })
    expect(await openingOf(0, secret)).toEqual(stories[1])
  })

  test('feature an alternative once it was projected, and not when it was only previewed', async () => {
    const { store, code, instructor, featured } = await endRound({ canStore: false })
    const stories = [1, 0].map(cluster => ({ cluster, incident: { node: 'C' } }))
    await store.saveStories({ classId: code, round: 1 }, 'first', JSON.stringify({ stories }))
    await expectOk(instructor.command({ kind: 'show', slide: { kind: 'result', part: 'chart', story: 1 } }))
    expect(await featured()).toEqual(stories[0])
    await expectOk(instructor.command({ kind: 'show', slide: { kind: 'result', part: 'story' } }))
    expect(await featured()).toEqual(stories[1])
  })

  test('are none while the threads fail, and the example if only the replays fail', async () => {
    const { store, code } = await endRound({ canStore: false })
    const read = (run: typeof runInStoryThread) =>
      new StoryService(store, run).read({ classId: code, round: 1 }, null, 'first')
    const fail = () => Promise.reject(new Error('out of memory'))
    expect(await read(fail)).toEqual({ stories: [] })
    const { stories } = await read(job => (job.kind === 'example' ? runInStoryThread(job) : fail()))
    expect(stories).toMatchObject([{ cluster: null }])
  })
})
