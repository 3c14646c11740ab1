import { spanishFaults } from '../faults/spanish.ts'
import { createFactDescriber } from './facts.ts'
import type { FactText } from './facts.ts'
import { capitalize, formatSecondsWithUnit } from '../i18n/format.ts'
import * as refusals from './refusals-es.ts'

const withPrepositionA = (client: string): string => client.replace(/^el /, 'al ')

/** The generic Spanish text for facts. */
const spanish: FactText = {
  lost: {
    loss: 'se perdió por el camino',
    cut: 'se perdió: la red está cortada',
    crashed: 'se perdió: el nodo ha caído',
    corrupted: 'se dañó, y se tiró',
    rate: 'se tiró: el enlace está lleno',
    overflow: 'se perdió: esperaba demasiado',
    caught: 'fue sacado del aire',
  },
  held: { hold: 'queda retenido', rate: 'espera su turno', overtaken: 'espera a que lo adelanten' },
  caught: {
    lose: 'es atrapado',
    hold: 'es atrapado, y espera',
    hurry: 'va más deprisa',
    double: 'sale por segunda vez',
  },
  client: client => `el cliente ${client + 1}`,
  seconds: ms => formatSecondsWithUnit(ms, 'tenths', ','),
  requests: (client, node, what) => `${capitalize(client)} pide a ${node}: ${what}.`,
  requestsAfterRedirect: (client, node, what) => `${capitalize(client)}, enviado de otro, pide a ${node}: ${what}.`,
  waits: (client, node, what) => `${capitalize(client)} pide a ${node}: ${what}. Tiene que esperar.`,
  takesUp: (node, client, what) => `${node} atiende lo que pidió ${client}: ${what}.`,
  unreached: (client, node) => `${capitalize(client)} no alcanza a ${node}.`,
  sends: (node, what, to) => `${node} envía ${what} a ${to}.`,
  reaches: (what, from, node) => `${what} de ${from} llega a ${node}.`,
  message: (from, to, fate) => `Un mensaje de ${from} a ${to} ${fate}.`,
  goesOn: 'sigue su camino',
  decides: (node, what) => `${node} decide: ${what}.`,
  chosen: (node, by, values) => `${node} sigue lo que ${by} fijó para todos: ${values}.`,
  refused: (node, reason) => `${node} intenta lo que no se puede hacer. ${reason}`,
  stored: node => `${node} lo tiene en el disco.`,
  timer: (node, name) => `Suena la alarma de ${node}: ${name}.`,
  answers: (node, client, after, what) => `${node} responde ${withPrepositionA(client)} tras ${after}: ${what}.`,
  redirects: (node, client, other) => `${node} envía ${withPrepositionA(client)} a ${other}.`,
  givesUp: (client, node) =>
    node === null ? `${capitalize(client)} se rinde.` : `${capitalize(client)} se cansa de esperar a ${node}.`,
  jumps: (node, back, by) => `El reloj de ${node} salta ${back ? 'atrás' : 'adelante'} ${by}.`,
  drifts: (node, msPerSecond) =>
    `Desde ahora el reloj de ${node} ${msPerSecond === 0 ? 'va bien' : `${msPerSecond < 0 ? 'pierde' : 'gana'} ${Math.abs(msPerSecond)} ms por segundo`}.`,
  crashes: (node, lostWrite) =>
    `${node} cae. Su memoria se pierde${lostWrite ? ', y lo que no estaba a salvo en el disco' : ''}.`,
  back: node => `${node} ha vuelto, con lo que había en su disco.`,
  pauses: node => `${node} se queda parado, y no lo nota.`,
  resumes: (node, after, itemCount) =>
    `${node} sigue tras ${after}; le ${itemCount === 1 ? 'esperaba 1 cosa' : `esperaban ${itemCount} cosas`}.`,
  faultBegins: type => `Empieza un fallo: ${type}.`,
  faultTurns: (title, on) => `${title}: ${on ? 'otra vez sí' : 'otra vez no'}.`,
  faultEnds: (title, healed) => `${healed ? 'Curado a mano' : 'Acabado'}: ${title.toLowerCase()}.`,
  faultRefused: reason => `Se rechazó un fallo. ${reason}`,
  plays: (node, bot) => `Desde ahora juega ${node} ${bot ? 'un bot' : 'un estudiante'}.`,
  level: (node, level) => `Desde ahora ${node} juega con ayuda ${level}.`,
  broke: invariant => `La garantía ${invariant} se rompió.`,
  ends: 'La ronda acaba.',
  secondCopy: 'Es una segunda copia.',
}

/** Describes facts in Spanish. */
export const { describeFact, describeViolation, faultTitle } = createFactDescriber(spanish, spanishFaults, refusals)
