import type { Page } from 'playwright-core'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { RecordingViewer, RecordingInfo } from '#shared/wire/recording-info.ts'
import { play } from '../../shared/analysis/scripted-students.ts'

/** Mock API data for one round with three clusters. In each, a student plays A and bots play the rest. */
const CLUSTERS = [
  ['heron', 'Heron', 'eager', 1],
  ['osprey', 'Osprey', 'overconfident', 4],
  ['plover', 'Plover', 'idle', 1],
] as const
export const NAMES: { readonly [cluster: string]: string } = {
  heron: '=HYPERLINK("http://evil.example","Ada")',
  osprey: 'Bo',
  plover: 'Zoë with quite a long name',
}

/** Returns the encoded recordings by id. */
export function encodeClassRecordings(): { readonly [id: string]: string } {
  const mission = missions['election']
  if (mission === undefined) throw new Error('there is no election')
  return Object.fromEntries(
    CLUSTERS.map(([id, cluster, strategy, seed]) => {
      const { recording } = play(mission, {
        seed,
        level: 'L0',
        strategy,
        minutes: 4,
        extraInputs:
          id === 'plover'
            ? [
                { kind: 'seat', atMs: 60_000, seat: 0, playedBy: 'bot' },
                { kind: 'seat', atMs: 90_000, seat: 0, playedBy: 'student' },
              ]
            : [],
      })
      return [id, encodeRecording({ ...recording, header: { ...recording.header, cluster, round: 2 } })]
    }),
  )
}

/** Returns a recording's metadata for a viewer. A student sees their own name, at A. */
function recordingInfoFor(id: string, viewer: RecordingViewer): RecordingInfo {
  const name = viewer === 'anyone' ? null : (NAMES[id] ?? null)
  return {
    viewer,
    clusters: CLUSTERS.map(([clusterId, cluster]) => ({ id: clusterId, name: cluster, sameSeed: clusterId === id })),
    seats: ['A', 'B', 'C', 'D', 'E'].map(node => ({
      node,
      name: node === 'A' ? name : null,
      isOwn: viewer === 'student' && node === 'A',
    })),
  }
}

/** Mocks the recordings API. If `viewer` is null, the metadata endpoint returns 404. */
export async function mockRecordingsApi(
  page: Page,
  texts: { readonly [id: string]: string },
  viewer: RecordingViewer | null,
): Promise<void> {
  await page.route('**/api/recordings/**', async route => {
    const [, id = '', subresource] =
      /\/api\/recordings\/([^/]+)(?:\/(.+))?$/.exec(new URL(route.request().url()).pathname) ?? []
    const text = texts[id]
    if (text === undefined || (subresource === 'about' && viewer === null))
      await route.fulfill({
        status: 404,
        json: { code: 404, error: 'There is nothing here.', reason: { code: 'not-found' } },
      })
    else if (subresource === 'about' && viewer !== null) await route.fulfill({ json: recordingInfoFor(id, viewer) })
    else await route.fulfill({ contentType: 'text/plain; charset=utf-8', body: text })
  })
}
