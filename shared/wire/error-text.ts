// Formats the server's errors and notices. The join page and the game page load this module lazily, so it imports only
// types.

import type { ServerReason } from './errors.ts'

/** The text of the server's errors and notices in one language. A missing code is a compile error. */
export type ServerText = {
  readonly [Code in ServerReason['code']]: (reason: Extract<ServerReason, { code: Code }>) => string
}

export const englishServerText: ServerText = {
  // Any request
  'invalid-field': ({ field, detail }) => `"${field}" cannot be read: ${detail}.`,
  'invalid-message': ({ detail }) => `The message cannot be read: ${detail}.`,
  'invalid-request': ({ detail }) => `The request is invalid: ${detail}.`,
  'unreadable-request': () => 'This request cannot be read.',
  'request-too-large': () => 'The request is too large.',
  'json-required': () => 'Send JSON with a title.',
  'not-found': () => 'There is nothing here.',
  'cross-origin': ({ origin, host }) =>
    `Only this server's own pages may send this request. The page is at ${origin}, but the request was addressed to ${host}. A proxy must forward the Host header unchanged, with its port.`,
  'unknown-message-type': () => 'There is no such message type.',
  'too-many-messages': () => 'Too many messages at once. Slow down.',
  'too-many-requests': () => 'Too many requests at once. Wait a moment.',
  'too-many-attempts': () => 'Too many wrong codes came from this network. Wait five minutes.',
  'too-many-keys': ({ max }) => `Send at most ${max} keys, separated by commas.`,
  'internal-error': () => 'An internal error occurred. Check whether this was done before you try again.',
  unavailable: () => 'The server cannot do this at the moment. Try again.',
  // Storage
  'write-failed': () => 'The server could not save this, so it was not done. Try again.',
  'storage-unavailable': () => 'The server cannot save this at the moment. Try again.',
  'storage-refused': () => 'The database refused this. Ask whoever runs the server to check its log.',
  'storage-overloaded': () => 'The server has too many pending writes. Try again in a moment.',
  'class-moved': () => 'This server no longer hosts this class.',
  'class-quota-exceeded': ({ maxMb }) =>
    `This class has used its ${maxMb} MB on the server. Its rounds are kept. Open a new class to keep playing.`,
  'plan-quota-exceeded': ({ maxMb }) =>
    `This class has used its ${maxMb} MB for plans. Inject faults manually, or open a new class.`,
  // Permissions
  'not-in-demo': () => 'The demo class stores nothing. Open a class to use this.',
  'instructor-only': () => 'Only the instructor can do this.',
  'owner-only': () => 'Only the instructor who opened the class can do this.',
  'only-owner-ends-class': () => 'Only the instructor who opened the class can end it.',
  'only-students-act': () => 'Only a student has a node to act on.',
  'only-students-answer': () => 'Only students can answer.',
  'members-only': () => 'Only members of a class can list its rounds.',
  'wrong-instructor-key': () => 'This is not the instructor key for this class.',
  'wrong-projector-key': () => 'This is not the projector key for this class.',
  // Opening and joining a class
  'class-not-found': () => 'No class has this code.',
  'class-ended': () => 'This class has ended.',
  'class-restoring': () => 'This class is being restored. Wait a moment.',
  'class-full': () => 'This class is full.',
  'no-free-seat': () => 'There is no free seat right now.',
  'server-full': ({ max }) => `This server has reached its limit of ${max} open classes. Close one.`,
  'no-free-class-code': () => 'No free class code was found. Try again.',
  'too-many-classes': () => 'Too many classes were opened from here. Try again in five minutes.',
  'open-class-key-required': () => 'This server needs a key to open a class. Ask its operator for it.',
  'wrong-open-class-key': () => 'This is not the key for opening classes on this server.',
  'too-many-joins': () => 'This class was opened too often. Wait a few seconds, then try again.',
  'too-many-instructor-pages': ({ max }) =>
    `This class is open on ${max} pages with this key. Close one, then try again.`,
  'class-code-required': () => 'A class can be joined only with its code.',
  'unknown-token': () => 'This class no longer recognises your seat. Join again with your name.',
  'already-seated': () => 'This browser already has a seat in this class.',
  'name-empty': () => 'A name needs at least one letter.',
  'name-too-long': ({ max }) => `A name has at most ${max} characters.`,
  'title-empty': () => 'A title needs at least one letter.',
  'title-too-long': ({ max }) => `A title has at most ${max} characters.`,
  // Closed connections
  'seat-replaced': () => 'You opened your seat in another tab. Continue there.',
  'instructor-page-replaced': () => 'You opened this class in another tab. Continue there.',
  removed: () => 'The instructor removed you from this class.',
  evicted: () => 'This class was full, and somebody else has your place now. Join again with your name.',
  'seat-link-replaced': () => 'Your work is kept. Open your new personal link, or ask your instructor for it.',
  'seat-merged': () =>
    'Your work was moved to your confirmed name. Open your personal link, or ask your instructor for it.',
  'message-flood': () => 'Your page sent too many messages. Reload it to continue.',
  'malformed-frame': () => 'Your page sent a malformed message. Reload it to continue.',
  'connection-too-slow': () => 'Your network is too slow for this page.',
  // Students and seats
  'student-not-found': () => 'That student is not in this class.',
  'merge-during-round': () => 'This student is playing. Merge their records after the round.',
  'name-of-absent-student': () => 'This class already has a student with this name.',
  'list-closed': () => 'The class list is closed. Open your personal link, or ask your instructor for it.',
  'enrolment-ended': () => 'This class takes no new names. Open your personal link, or ask your instructor for it.',
  'list-too-long': ({ max }) => `A class list has at most ${max} people. Nobody was added.`,
  'invalid-list-name': ({ row, max }) => `Person ${row} needs a name of 1 to ${max} characters. Nobody was added.`,
  'duplicate-list-key': ({ row }) => `Person ${row} has the same ID as another person. Nobody was added.`,
  'merge-into-unverified': () => 'Merge these two the other way round: the better verified student must stay.',
  'merge-with-self': () => 'Choose two different students to merge.',
  'student-not-connected': () => 'That student is not connected.',
  'no-students-connected': () => 'No student is connected.',
  'student-not-playing': () => 'That student has no seat in a running round.',
  'no-seat-to-swap': () => 'That student has no seat to swap.',
  'seat-not-found': () => 'There is no such seat.',
  'clusters-not-formed': () => 'Clusters are formed at the briefing. Move students after it.',
  'not-seated': () => 'You have no seat in this round.',
  // Setting up a round
  'mission-not-found': () => 'There is no such mission.',
  'mission-locked': () => 'The mission can be chosen only between rounds.',
  'plan-locked': () => 'The fault plan can be chosen only between rounds.',
  'cluster-size-out-of-range': ({ min, max }) => `A cluster of this mission has ${min} to ${max} nodes.`,
  'round-too-long': ({ level, maxMinutes }) =>
    `At ${level} a round of this mission lasts at most ${maxMinutes} minutes.`,
  'position-not-found': ({ mission, position, known }) =>
    `${mission} has no start position ${position}. It has ${known.join(', ') || 'none'}.`,
  'position-size-mismatch': ({ position, required, actual }) =>
    `The start position ${position} has ${required} nodes, not ${actual}.`,
  'parameter-not-found': ({ mission, name }) => `${mission} has no ${name} to choose.`,
  'parameter-out-of-range': ({ name, min, max }) => `${name} must be a whole number from ${min} to ${max}.`,
  'too-many-students': ({ students, clusters, clusterSize }) =>
    `${students} students do not fit into ${clusters} clusters of ${clusterSize}. Choose larger clusters.`,
  'briefing-not-allowed': () => 'The briefing comes after the lobby or a debrief.',
  'briefing-required': () => 'A round starts from the briefing.',
  // During a round
  'no-round': () => 'No round is being played.',
  'round-in-progress': () => 'A round is being played. End it first.',
  'round-over': () => 'The round is over.',
  'round-paused': () => 'The instructor has paused the round.',
  'already-paused': () => 'The round is already paused.',
  'already-running': () => 'The round is already running.',
  'pause-required': () => 'Pause the round first.',
  'round-loading': () => 'The round is loading. Try again in a moment.',
  'out-of-memory': () => 'The server has no memory for this round now. Wait, or end the round.',
  'speed-not-allowed': () => 'This speed is available only at L3.',
  'round-at-max-length': ({ level }) => `At ${level} a round of this mission cannot last longer.`,
  'recording-full': () => 'The recording of this round has no room for another minute.',
  'too-many-actions': () =>
    'The recording is nearly full, and you have taken too many actions. Wait a while: the round continues.',
  'action-limit-reached': () => 'You have taken as many actions as this round can record.',
  'too-many-bookmarks': ({ max }) => `A round has at most ${max} bookmarks.`,
  'cluster-not-found': () => 'There is no such cluster.',
  'cluster-ended': ({ cluster }) => `Cluster ${cluster} has ended.`,
  'cluster-failed': () => 'A cluster of this round has failed. End the round and start another one.',
  'fault-not-found': () => 'There is no such fault.',
  'fault-ended': () => 'That fault is over.',
  'too-many-active-faults': ({ max }) => `At most ${max} faults can be active in a cluster at a time.`,
  'too-many-active-plans': ({ max }) =>
    `At most ${max} plans run in a cluster at a time. Wait for one to end, or halt all chaos.`,
  'message-not-in-flight': () => 'That message has arrived, or was lost.',
  'already-duplicated': () => 'That message has already been duplicated.',
  // Questions and surveys
  'question-closed': () => 'This question is closed.',
  'question-already-open': () => 'A question is already open. Close it first.',
  'no-open-question': () => 'No question is open.',
  'answer-not-found': () => 'There is no such answer.',
  'duplicate-answers': () => 'Two answers are the same. Make them different.',
  'invalid-correct-answer': () => 'The right answer must be one of the answers.',
  'correct-answer-required': () => 'Mark the right answer first.',
  'already-voted-twice': () => 'The class has voted twice. Ask a new question.',
  'answer-already-shown': () => 'The class has seen the answer. Ask a new question.',
  'first-survey-open': () => 'The first survey is still open. Close it first.',
  'survey-finished': () => 'This survey is permanently closed.',
  'survey-not-open': () => 'This survey is not open.',
  'survey-incomplete': () => 'Choose one answer for each question.',
  // Session plans
  'no-session-plan': () => 'This class has no session plan.',
  'step-not-found': () => 'The session plan has no such step.',
  'content-not-found': () => 'This server has no such card, sheet or mission.',
  'mission-has-no-leader': () => 'This mission has no leader. Choose other faults for the session plan.',
  // Homework and worksheets
  'not-enrolled': () => 'This class does not recognise your seat. Ask your instructor for a link to it.',
  'names-erased': () => 'The names of this class were removed, and all its work with them.',
  'similar-name': ({ name }) => `The roster has a similar name: ${name}. Choose that student, or enter another name.`,
  'homework-not-found': () => 'This class has no such homework. It may have been withdrawn.',
  'too-many-assignments': ({ max }) => `A class has at most ${max} homework assignments.`,
  'homework-has-submissions': () => 'This homework has submissions, so it cannot be withdrawn.',
  'role-not-found': () => 'This mission has no such role.',
  'invalid-sheet-list': () => 'Each worksheet must suit this mission and be listed only once.',
  'invalid-sheet': ({ detail }) => `The worksheet is invalid: ${detail}`,
  'wrong-sheet': () => 'This is not the worksheet that was assigned.',
  'round-outdated': () => 'The game was updated after this round was played. Reload the page and play it again.',
  'round-too-costly': () => 'This round has too many events to be checked. Play it again with fewer actions.',
  'round-not-verified': ({ detail }) => `This round failed verification when it was replayed (${detail}).`,
  'no-submission': () => 'Nothing was submitted for this.',
  'work-too-large': ({ maxKb }) => `This is too long to save. The limit is ${maxKb} KB.`,
  'too-many-work-items': ({ max }) => `One student has at most ${max} pieces of work in a class.`,
  'too-many-submissions': ({ max }) => `One piece of work can be handed in at most ${max} times.`,
  'student-quota-exceeded': ({ maxMb }) => `One student has at most ${maxMb} MB of work in a class.`,
  'network-quota-exceeded': () => 'Too much work came from this network. Try again in an hour.',
  // Recordings
  'recording-not-found': () => 'There is no such recording.',
  'facts-not-stored': () => 'No facts are stored for this recording.',
  'recording-in-progress': () => 'This round is still being played.',
  'link-expired': () => 'This link has expired. Ask your instructor for a new one.',
  'too-many-links': ({ max }) => `A recording has at most ${max} links. Revoke one first.`,
  // Monitoring
  'not-ready': () => 'The server is restoring classes or shutting down.',
  'store-not-responding': () => 'The disk or the database does not respond. See the server log.',
  'metrics-disabled': () => 'Set METRICS_TOKEN on the server to read the metrics.',
  'metrics-token-required': () => 'The metrics require the server\'s METRICS_TOKEN, as "Authorization: Bearer TOKEN".',
  'too-many-wrong-tokens': () => 'Too many wrong tokens came from this network. Wait five minutes.',
  // Why the server paused a round
  'paused-by-bug': () => 'An internal error stopped the round. End it to continue.',
  'paused-by-cluster-bug': ({ cluster }) =>
    `An internal error in cluster ${cluster} stopped the round. End it to continue.`,
  'disk-failed': () =>
    'The server cannot write to its disk. The round is paused; everything that was confirmed is saved.',
  'disk-full': () => "The server's disk is full. Free some space, then resume the round.",
  'disk-recovered': () => 'The disk works again. Resume the round when you are ready.',
  'paused-by-restart': () =>
    'The server restarted. Nothing that was confirmed is lost; the round is paused where it was. Resume it when your students are back.',
  'paused-while-empty': () => 'Nobody was here, so the round was paused. Resume it when your students are back.',
  'paused-for-memory': () => 'The server was short of memory, so the round was paused. You can resume it now.',
  // Other events
  'round-closed-by-bug': ({ round, time }) =>
    `Round ${round} cannot be restored because of an internal error. It was closed at ${time}; its recording is kept.`,
  'round-closed-by-update': ({ round, time }) =>
    `Round ${round} was made by another version of Netsplit. It was closed at ${time}; its recording is kept.`,
  'class-quota-low': ({ maxMb }) =>
    `This class has used most of its ${maxMb} MB on the server. Open a new class after this round.`,
  'other-instructor-page-closed': () => 'This class was open in another tab. That one is closed now.',
  'other-seat-page-closed': () =>
    'Your seat was open in another tab, which is closed now. If that was not you, tell your instructor.',
  'latecomer-seated': ({ node, cluster }) => `A latecomer now plays node ${node} of ${cluster}.`,
  'roster-full': () =>
    'The roster of this class is full. If some names are fake, remove the first one and all like it. Remove students who have submitted work on the grading page, under Students.',
  'work-not-deleted': () =>
    'The student was removed, but their work could not be deleted. It will be deleted with the next student you remove, or with the class.',
}

/** Formats a reason in the language of `text`. The code must be one that this version knows. */
export function formatServerReason(reason: ServerReason, text: ServerText = englishServerText): string {
  return (text[reason.code] as (reason: ServerReason) => string)(reason)
}

/** Returns whether the catalogue has this code. It lacks those of a `Rejection`, and those of a newer server. */
export function isServerReason(reason: { code: string }): reason is ServerReason {
  return Object.hasOwn(englishServerText, reason.code)
}
