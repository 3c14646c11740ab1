// Loads a homework round that a student has handed in, for their instructor. The server stores only the student's moves
// and their result, so the recording is rebuilt here.

import { personOf } from '#shared/classroom/confirmed-names.ts'
import { verifyCodeInSteps } from '#shared/lesson/homework/check.ts'
import { storedResultOf, studentScoreOfAttempt } from '#shared/lesson/homework/result.ts'
import { studentSeatOf } from '#shared/lesson/homework/round.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { belongsToExercise } from '#shared/wire/homework.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import { texts } from '#text/replay-attempt'
import type { ApiResult } from '../../api/http.ts'
import { fetchClassWork, fetchEarlierVersion, fetchSubmission } from '../../api/work.ts'
import { currentFragment } from '../../boot/query-copy.ts'
import { loadMission } from '../../loader/missions.ts'
import { replayFragment } from '../../model/replay/address.ts'
import { LONG_SLICE_MS, runInSlices } from '../../model/run-in-slices.ts'
import type { AttemptAddress } from '../../navigation/attempt-address.ts'
import { replaceUrl } from '../../storage/history-entry.ts'
import { findSavedClass, findUrlKey } from '../../storage/saved-classes.ts'
import { LoadError } from './load-error.ts'

function valueOf<T>(response: ApiResult<T>): T {
  if (response.ok) return response.value
  throw new LoadError(response.reason, response.isTransient)
}

async function fetchAttempt({ code, ordinal, ...piece }: AttemptAddress) {
  const key = (findUrlKey() ?? findSavedClass(code))?.secret
  if (key === undefined) throw new LoadError(texts.needsKey)
  const access = { code, key }
  const [work, { submission, content }] = await Promise.all([
    fetchClassWork(access).then(valueOf),
    ordinal === undefined
      ? fetchSubmission(access, piece).then(valueOf)
      : fetchEarlierVersion(access, piece, ordinal).then(valueOf),
  ])
  const exercise = work.exercises.find(candidate => belongsToExercise(candidate, piece.item))
  const mission = exercise && (await loadMission(exercise.mission))
  if (!mission || submission === null || typeof content !== 'string') throw new LoadError(texts.unknown)
  return { work, submission, content, task: { exercise, mission } }
}

/**
 * Fetches an attempt and rebuilds its recording. `info` has the student's name, and the score and answers that were
 * stored when it was handed in. `text` is null if this version of the mission cannot replay it. Unless the page's URL
 * names a moment, makes it name the student's node. Throws `LoadError` if the attempt cannot be fetched.
 */
export async function loadAttempt(
  address: AttemptAddress,
  signal: AbortSignal,
): Promise<{ info: RecordingInfo; text: string | null }> {
  const { work, submission, content, task } = await fetchAttempt(address)
  const checked = await runInSlices(verifyCodeInSteps(content, [task]), signal, undefined, LONG_SLICE_MS)
  const recording = checked.ok ? checked.outcome.recording : null
  const studentNode = NODE_IDS[studentSeatOf(task.mission)] ?? fail('the homework seat has no node')
  const stored = storedResultOf(submission)
  const score = studentScoreOfAttempt(stored)
  const answers = stored.result?.answers
  const student = {
    name: personOf(work.students, address.student)?.name ?? null,
    ...(score && { score }),
    ...(answers && { answers }),
  }
  if (!currentFragment().includes('=')) replaceUrl(replayFragment({ node: studentNode }))
  return {
    text: recording && encodeRecording({ ...recording, header: { ...recording.header, cluster: texts.cluster } }),
    info: {
      viewer: 'instructor',
      classCode: address.code,
      classTitle: work.title,
      startedAtMs: submission.atMs,
      ...(answers && { missionId: task.mission.id }),
      clusters: [],
      seats: (recording?.header.nodes ?? [studentNode]).map(node => ({
        node,
        isOwn: false,
        ...(node === studentNode ? student : { name: null }),
      })),
    },
  }
}
