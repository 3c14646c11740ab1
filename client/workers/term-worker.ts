// A worker that analyses recordings, given as text, for the table of a class's results over the academic term.

import type { RoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { recordedMissionId } from '#shared/recording/format.ts'

export interface TermRequest {
  text: string
}

/** Null if the metrics cannot be computed. */
export type TermResponse = RoundMetrics | null

async function handleRequest({ text }: TermRequest): Promise<TermResponse> {
  // The import is dynamic so that Zod is configured before the schemas are defined.
  const { computeRoundMetrics } = await import('#shared/lesson/term/round-metrics.ts')
  const id = recordedMissionId(text)
  const mission = Object.hasOwn(missionRegistry, id) ? await missionRegistry[id]?.load() : undefined
  return mission === undefined ? null : computeRoundMetrics(mission, text)
}

export function receive({ data }: MessageEvent<TermRequest>): void {
  void handleRequest(data)
    .catch((error: unknown): TermResponse => {
      console.error(error)
      return null
    })
    .then(response => postMessage(response))
}
