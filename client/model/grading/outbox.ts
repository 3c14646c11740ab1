import { signal } from '@preact/signals'
import { itemKey } from '#shared/wire/work.ts'
import type { SubmittedPiece, GradeResult, GradeRequest } from '#shared/wire/work.ts'
import type { ApiResult } from '../../link/api/http.ts'

export const submissionKey = ({ student, item }: SubmittedPiece): string => `${itemKey(item)} ${student}`

/** A grade that was not saved. `reason` is the server's error, or null if the student resubmitted in the meantime. */
export interface FailedGrade {
  submission: SubmittedPiece
  reason: string | null
}

/** `send` retries transient failures. `refresh` reloads the list of submissions. */
export interface GradeApi {
  send(submission: SubmittedPiece, grade: GradeRequest): Promise<ApiResult<GradeResult>>
  refresh(): Promise<void>
}

/**
 * Saves grades optimistically. A grade shows at once; if saving fails, it is rolled back and reported. Requests are
 * sent one at a time, so that a correction never overtakes the grade it corrects.
 */
export class GradeOutbox {
  readonly pending = signal<ReadonlyMap<string, GradeRequest>>(new Map())
  readonly failed = signal<readonly FailedGrade[]>([])
  private lastRequest: Promise<unknown> = Promise.resolve()

  /** Returns the submission with its pending grade applied. */
  readonly withPendingGrade = (submission: SubmittedPiece): SubmittedPiece => {
    const grade = this.pending.value.get(submissionKey(submission))
    if (grade === undefined) return submission
    const { level, line: comment, of } = grade
    return {
      ...submission,
      grade: level === null ? null : { level, line: comment, of, atMs: submission.submission.atMs },
    }
  }

  /** Resolves when the grade is in the refreshed list or in `failed`. */
  async submit(api: GradeApi, submission: SubmittedPiece, grade: GradeRequest): Promise<void> {
    const key = submissionKey(submission)
    const request = this.lastRequest.then(() => api.send(submission, grade))
    this.lastRequest = request
    this.pending.value = new Map(this.pending.value).set(key, grade)
    const result = await request
    const others = this.failed.value.filter(item => submissionKey(item.submission) !== key)
    this.failed.value =
      result.ok && result.value.outcome === 'kept'
        ? others
        : [...others, { submission, reason: result.ok ? null : result.reason }]
    await api.refresh()
    this.pending.value = new Map([...this.pending.value].filter(([, item]) => item !== grade))
  }
}
