import type { Recording } from '#shared/recording/format.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { fetchRecordings } from '../../api/recordings.ts'
import { useLoaded } from './use-loaded.ts'

/**
 * Fetches a class's recordings of `mission` by id. Returns null until all have arrived, and omits those that cannot be
 * replayed exactly.
 */
export function useRecordings(mission: Mission, ids: readonly string[]): readonly Recording[] | null {
  return useLoaded(signal => fetchRecordings(mission, ids, signal), [mission, ids.join()])
}
