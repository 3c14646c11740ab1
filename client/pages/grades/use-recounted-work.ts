// Homework results are stored with the counts of the version that accepted them. If that version's rules could be
// exploited, this page replays the stored rounds and shows the new counts.

import { useEffect, useMemo, useState } from 'preact/hooks'
import { hasTrustedCounts } from '#shared/lesson/homework/result.ts'
import type { VerifiedResult } from '#shared/lesson/homework/result.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { ClassWork, SubmittedPiece } from '#shared/wire/work.ts'
import type { ClassAccess } from '../../api/http.ts'
import { fetchSubmission, retryWithBackoff } from '../../api/work.ts'
import { runInSlices } from '../../model/run-in-slices.ts'
import { loadMission } from '../../loader/missions.ts'

const keyOf = ({ student, item, submission }: SubmittedPiece): string => `${student} ${itemKey(item)} ${submission.n}`

/** Replays a submitted round. Returns null if it cannot be fetched, or this version cannot reproduce it. */
async function recount(
  access: ClassAccess,
  work: ClassWork,
  piece: SubmittedPiece,
  signal: AbortSignal,
): Promise<VerifiedResult | null> {
  const exercise = work.exercises.find(candidate => itemKey(roundItemOf(candidate)) === itemKey(piece.item))
  if (exercise === undefined) return null
  const [{ verifyCodeInSteps, verifiedResultOf }, mission, response] = await Promise.all([
    import('#shared/lesson/homework/check.ts'),
    loadMission(exercise.mission),
    retryWithBackoff(() => fetchSubmission(access, piece)),
  ])
  const code = response.ok ? response.value.content : null
  if (mission === null || typeof code !== 'string') return null
  const checked = await runInSlices(verifyCodeInSteps(code, [{ exercise, mission }]), signal)
  return checked.ok ? verifiedResultOf(checked) : null
}

/** `failedNames` are the students with a round that keeps its old counts and that no instructor has graded. */
interface RecountedWork {
  work: ClassWork | null
  pendingCount: number
  failedNames: readonly string[]
}

/** Returns the class's work with outdated homework results recounted, one round at a time. */
export function useRecountedWork(access: ClassAccess, work: ClassWork | null): RecountedWork {
  const [results, setResults] = useState<ReadonlyMap<string, VerifiedResult | null>>(new Map())
  const outdated = (work?.pieces ?? []).filter(
    ({ item, submission }) => item.kind === 'round' && !hasTrustedCounts(submission),
  )
  const pending = outdated.filter(piece => !results.has(keyOf(piece)))
  const [next] = pending
  useEffect(() => {
    if (work === null || next === undefined) return
    const controller = new AbortController()
    void recount(access, work, next, controller.signal)
      .catch(() => null)
      .then(result => controller.signal.aborted || setResults(before => new Map([...before, [keyOf(next), result]])))
    return () => controller.abort()
  }, [next && keyOf(next)])
  const recounted = useMemo(() => {
    const withResult = (piece: SubmittedPiece): SubmittedPiece => {
      const found = results.get(keyOf(piece)) ?? null
      return found === null ? piece : { ...piece, submission: { ...piece.submission, found } }
    }
    return work === null || results.size === 0 ? work : { ...work, pieces: work.pieces.map(withResult) }
  }, [work, results])
  const failed = outdated.filter(piece => results.get(keyOf(piece)) === null && piece.grade === null)
  const failedIds = new Set(failed.map(({ student }) => student))
  const failedStudents = (work?.students ?? []).filter(({ id }) => failedIds.has(id))
  return { work: recounted, pendingCount: pending.length, failedNames: failedStudents.map(({ name }) => name) }
}
