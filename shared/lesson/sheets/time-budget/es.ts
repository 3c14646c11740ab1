import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { TimeBudgetText } from './en.ts'

export const text: TimeBudgetText = {
  task: 'Haz el presupuesto de latencia de una petición real: sus pasos, un límite para cada uno y cuántas veces se retrasa. Luego mejora el peor.',
  prefillDescription: 'De tu ronda toma la respuesta más lenta de tu nodo a un cliente.',
  rubric: {
    minimum: 'Tres pasos con límite, y un cambio.',
    target:
      'Los límites caben en el objetivo, se retrasa 1 de 100 peticiones como mucho, y el cambio actúa sobre el peor paso.',
    excellent: 'Dice qué cuesta el cambio, o qué les pasa a los demás pasos cuando uno se retrasa.',
  },
  criteria: {
    steps: ({ actual, required, isMet }) =>
      isMet ? `${actual} pasos con límite` : `${actual} de ${required} pasos con límite`,
    change: ({ isMet }) => (isMet ? 'un cambio' : 'falta el cambio'),
    limits: ({ actual, required }) =>
      required === 0 ? 'falta el objetivo' : actual === 0 ? 'falta un límite' : `límites: ${actual} de ${required} ms`,
    late: ({ actual, required }) =>
      actual === 0
        ? '¿cuántas veces se retrasa cada paso?'
        : `tarde: ${String(actual).replace('.', ',')} de 1000 (se permiten ${required})`,
    worst: ({ isMet }) => (isMet ? 'peor paso encontrado' : 'falta encontrar el peor paso'),
  },
  example: {
    objectiveMs: 250,
    steps: [
      { name: 'Hasta el servidor', limitMs: 80, lateOneIn: 1_000, calls: null },
      { name: 'Su trabajo', limitMs: 20, lateOneIn: 1_000, calls: null },
      { name: 'La base de datos', limitMs: 100, lateOneIn: 500, calls: null },
      { name: 'Vaciar las cachés', limitMs: 50, lateOneIn: 1_000, calls: 3 },
    ],
    worst: 3,
    change:
      'Las cachés causan 3 de cada 7 retrasos. Vaciarlas después de responder. Alguien puede ver el precio antiguo durante un segundo.',
  },
  slowest: (node, ms) => `La respuesta más lenta de ${node} tardó ${formatSecondsWithUnit(ms, 'short', ',')}.`,
  gameTime: 'Así son los pasos. No copies estos segundos: tu presupuesto es para una petición real, en ms.',
  stepKinds: {
    way: node => `llega hasta ${node}`,
    wait: node => `espera en ${node}`,
    disk: node => `disco de ${node}`,
    question: node => `petición a ${node}`,
    answer: node => `respuesta de ${node}`,
  },
  seconds: ms => formatSecondsWithUnit(ms, ms < 100 ? 'hundredths' : 'tenths', ','),
  objective: '99 de cada 100 peticiones en',
  guess: 'Piensa en abrir la página de una tienda. Estima los números.',
  columns: {
    name: 'Paso',
    limitMs: 'Límite en ms',
    lateOneIn: 'Tarde: 1 llamada de cada ...',
    calls: 'Llamadas a la vez',
    worst: 'Peor',
  },
  ofStep: (column, step) => `${column}, paso ${step}`,
  nameHint: 'La red, una base de datos ...',
  numberHints: { limitMs: 'p. ej. 80', lateOneIn: 'p. ej. 1000' },
  tooOftenLate: oneIn =>
    `Se retrasan demasiadas peticiones. Cuadra si cada paso se retrasa solo en 1 llamada de cada ${oneIn}. Con un límite más alto, un paso se retrasa menos veces.`,
  addStep: 'Un paso más',
  stepsFull: max => `Un presupuesto tiene ${max} pasos como mucho.`,
  change: 'Un cambio en el peor paso',
  changeHint: '¿Qué cambias, y qué cuesta?',
  budget: (sumMs, objectiveMs) =>
    sumMs > objectiveMs
      ? `${sumMs} ms: ${sumMs - objectiveMs} ms más que el objetivo.`
      : `Repartidos ${sumMs} de ${objectiveMs} ms.`,
  why: 'Una llamada llega tarde si supera su límite. Los retrasos se suman: tres pasos, cada uno tarde en 1 llamada de 100, pueden retrasar 3 de 100 peticiones. Solo se permite 1 de 100.',
}
