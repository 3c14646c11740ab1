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
    clusters: CLUSTERS.map(([clusterId, cluster]) => ({ id: clusterId, name: cluster })),
    seats: ['A', 'B', 'C', 'D', 'E'].map(node => ({
      node,
      name: node === 'A' ? name : null,
      isOwn: viewer === 'student' && node === 'A',
    })),
  }
}

type Recordings = ReturnType<typeof encodeClassRecordings>

/** Answers a request to the recordings API. If `viewer` is null, there is no metadata. */
export function mockResponse(url: string, texts: Recordings, viewer: RecordingViewer | null) {
  const [, id = '', subresource] = /\/api\/recordings\/([^/]+)(?:\/(.+))?$/.exec(new URL(url).pathname) ?? []
  const body = texts[id]
  const headers = { 'content-type': 'application/json' }
  if (body !== undefined && subresource !== 'about') return { body, headers: { 'content-type': 'text/plain' } }
  if (body !== undefined && viewer !== null) return { body: JSON.stringify(recordingInfoFor(id, viewer)), headers }
  return { body: JSON.stringify({ code: 404, error: '', reason: { code: 'not-found' } }), headers, status: 404 }
}

/** Mocks the recordings API in a browser. */
export async function mockRecordingsApi(page: Page, texts: Recordings, viewer: RecordingViewer): Promise<void> {
  await page.route('**/api/recordings/**', route => route.fulfill(mockResponse(route.request().url(), texts, viewer)))
}
