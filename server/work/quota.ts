import { PIECES_MAX, STUDENT_BYTES_MAX } from '#shared/wire/work.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import { RateLimiter } from '../infra/rate-limiter.ts'
import type { Store } from '../store/types.ts'
import type { WorkRow } from '../store/work/types.ts'

const MB = 1_000_000
/** Hourly limit on the growth of work in all classes of one network, in whole MB. Forty worksheets take 0.2 MB. */
const NETWORK_MB_MAX = 100
const HOUR_MS = 3_600_000
/**
 * Storage per class that is exempt from the network limit. Otherwise one student who created many classes could block
 * the submissions of a whole school.
 */
const CLASS_BYTES_FREE = MB

/** Disk quota for students' work. Each student's usage is read from the store, so a restart does not reset it. */
export class WorkQuota {
  readonly #store: Store
  readonly #growthMb: RateLimiter

  constructor(store: Store, networkMbMax = NETWORK_MB_MAX) {
    this.#store = store
    this.#growthMb = new RateLimiter({ points: networkMbMax, windowS: HOUR_MS / 1_000 })
  }

  /**
   * Counts a row that is about to be written and returns null, or returns the reason for refusing it. A row that does
   * not grow is always admitted.
   */
  async admit(code: string, row: WorkRow, network: string): Promise<ServerError | null> {
    const [own, classUsage] = await Promise.all([this.#store.listWork(code, row.student), this.#store.sizeOfWork(code)])
    const before = own.find(({ item }) => item === row.item)
    const addedBytes = row.bytes - (before?.bytes ?? 0)
    if (addedBytes <= 0) return null
    if (before === undefined && own.length >= PIECES_MAX) return { code: 'too-many-work-items', max: PIECES_MAX }
    if (own.reduce((sum, { bytes }) => sum + bytes, addedBytes) > STUDENT_BYTES_MAX)
      return { code: 'student-quota-exceeded', maxMb: STUDENT_BYTES_MAX / MB }
    const afterBytes = classUsage.bytes + addedBytes
    if (afterBytes > CLASS_BYTES_FREE && !(await this.#growthMb.consume(network, 0)))
      return { code: 'network-quota-exceeded' }
    if (Math.floor(afterBytes / MB) > Math.floor(classUsage.bytes / MB)) await this.#growthMb.consume(network)
    return null
  }
}
