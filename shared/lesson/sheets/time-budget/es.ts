import { secondsText } from '../../../i18n/format.ts'
import type { TimeBudgetWords } from './en.ts'

export const words: TimeBudgetWords = {
  task: 'Divide una petición en pasos y pon un límite a cada uno. Busca el paso que se retrasa más a menudo y cambia una cosa.',
  rubric: {
    minimum: 'Tres pasos con límite, y un cambio.',
    target: 'Las dos sumas cuadran, y el cambio actúa sobre el peor paso.',
    excellent: 'Dice qué cuesta el cambio, o qué les pasa a los demás pasos cuando uno se retrasa.',
  },
  counts: {
    steps: ({ have, want, isMet }) => (isMet ? `${have} pasos con límite` : `${have} de ${want} pasos con límite`),
    change: ({ isMet }) => (isMet ? 'un cambio' : 'falta el cambio'),
    limits: ({ have, want }) =>
      want === 0 ? 'falta el objetivo' : have === 0 ? 'falta un límite' : `límites: ${have} de ${want} ms`,
    late: ({ have, want }) =>
      have === 0 ? 'falta «tarde 1 de cada»' : `tarde: ${String(have).replace('.', ',')} de 1000 (se permiten ${want})`,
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
  slowest: (node, ms) => `La respuesta más lenta de ${node} tardó ${secondsText(ms, 'short', ',')}.`,
  gameTime: 'Son segundos del juego. Una petición real tiene pasos así, en ms.',
  stepKinds: {
    way: node => `llega hasta ${node}`,
    wait: node => `espera en ${node}`,
    disk: node => `disco de ${node}`,
    question: node => `pregunta a ${node}`,
    answer: node => `respuesta de ${node}`,
  },
  seconds: ms => secondsText(ms, ms < 100 ? 'hundredths' : 'tenths', ','),
  objective: '99 de cada 100 peticiones en',
  guess: 'Toma una petición que conozcas. Basta con estimar los números.',
  columns: {
    name: 'Paso',
    limitMs: 'Límite en ms',
    lateOneIn: 'Tarde 1 de cada',
    calls: 'Llamadas a la vez',
    worst: 'Peor',
  },
  ofStep: (column, step) => `${column}, paso ${step}`,
  nameHint: 'La red, una base de datos ...',
  addStep: 'Un paso más',
  stepsFull: most => `Un presupuesto tiene ${most} pasos como mucho.`,
  change: 'Un cambio en el peor paso',
  changeHint: '¿Qué cambias, y qué cuesta?',
  budget: (sumMs, objectiveMs) =>
    sumMs > objectiveMs
      ? `${sumMs} ms: ${sumMs - objectiveMs} ms más que el objetivo.`
      : `Repartidos ${sumMs} de ${objectiveMs} ms.`,
  why: 'Suma los límites, y suma llamadas ÷ «tarde 1 de cada». Si las dos sumas cuadran, el objetivo se cumple, coincidan o no los retrasos. Los p99 de los pasos no se pueden sumar sin más.',
}
