import { beforeEach, describe, expect, test } from 'vitest'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { fetchRecordingInfo, httpRequest, namesIn, playedClass, createShareLink } from '../harness/played-class.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

let folder: string
let programs: ServerProcesses
beforeEach(() => {
  folder = temporaryFolder()
  programs = new ServerProcesses(folder)
})

describe('share links after SIGKILL', () => {
  test('survive with their names, and no key appears in the server log', async () => {
    const first = await programs.serve()
    const {
      recordings: [id = ''],
      opened,
      co,
      tokens,
    } = await playedClass(first.url, 2)
    const activeLink = (await createShareLink(first.url, id, opened.secret)).body
    const revoked = (await createShareLink(first.url, id, co)).body
    expect(
      (await httpRequest(first.url, `/api/recordings/${id}/shares/${revoked.id}`, { keys: [co], method: 'DELETE' }))
        .status,
    ).toBe(204)
    await first.kill()
    // Add two expired links: one expired long ago, the other just now.
    const store = await openSqliteStore({ folder })
    await store.createShare({ shareId: 'long-ago', recordingId: id, names: true, untilMs: 1 })
    await store.createShare({ shareId: 'just-now', recordingId: id, names: true, untilMs: Date.now() - 1 })
    await store.close()

    const second = await programs.serve()
    const info = await fetchRecordingInfo(second.url, activeLink.id)
    expect([info.body.viewer, ...namesIn(info)]).toEqual(['link with names', 'Student 1', 'Student 2', null])
    expect((await httpRequest(second.url, `/api/recordings/${id}/shares`, { keys: [co] })).body).toEqual({
      shares: [activeLink],
    })
    expect((await fetchRecordingInfo(second.url, id, opened.secret)).body.viewer).toBe('instructor')
    expect((await fetchRecordingInfo(second.url, id, `${opened.code}.${tokens[1]!}`)).body.seats[1]).toEqual({
      node: 'B',
      name: 'Student 2',
      answers: { kinds: [], list: [] },
      isOwn: true,
      score: expect.objectContaining({ stars: 0 }),
    })
    expect((await fetchRecordingInfo(second.url, revoked.id)).status).toBe(404)
    expect((await fetchRecordingInfo(second.url, 'just-now')).status).toBe(410)
    expect((await fetchRecordingInfo(second.url, 'long-ago')).status).toBe(404)
    for (const { out, err } of [first, second])
      for (const secret of [opened.secret, co, activeLink.id, id, ...tokens])
        expect(out() + err()).not.toContain(secret)
  })
})
