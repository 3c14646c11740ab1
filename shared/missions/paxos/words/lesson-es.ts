import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Cada vuelo necesita una puerta, para siempre. Cada intento lleva un número. Una puerta queda elegida cuando una mayoría la acepta con el mismo número, aunque nadie se entere. Primero pide a una mayoría que prometa rechazar números menores. Dos mayorías siempre comparten un nodo: alguien te dirá la puerta elegida, si existe. Propón la del número más alto.',
  ruleCard: {
    title: 'Reglas de una sola puerta',
    rules: [
      { strong: '¿Menor que tu promesa? Di no.', rest: 'Si no, promete o acepta.' },
      { strong: 'Reúne promesas de una mayoría', rest: 'antes de proponer. Tú cuentas.' },
      { strong: '¿Alguna trae una puerta?', rest: 'Propón la del número más alto. Si no, la de tu cliente.' },
      { strong: 'Elegida', rest: 'es la que una mayoría aceptó con un mismo número.' },
      {
        strong: '¿Sin mayoría? Descansa',
        rest: 'hasta que acabe tu anillo y pide otra vez.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Nadie lidera. Quien tiene un cliente propone, y todos aceptan. Los clientes de un vuelo quieren puertas distintas.',
    },
    {
      atMs: 25_000,
      cue: 'Haz lento un nodo. Sus cartas llegan cuando ya se han prometido números mayores.',
      faultType: 'latency',
      question: 'Prometiste el 23. Ahora llega «acepta norte con el 14». ¿Qué haces?',
      answers: ['Aceptar: se envió antes', 'Aceptar si aún no tengo puerta', 'Decir no'],
    },
    {
      atMs: 110_000,
      cue: 'Aísla a una minoría. Puede pedir, pero no elegir. Después conoce la puerta por las promesas.',
      faultType: 'partition',
      question: 'Prometen tres de cinco. Traen nada, sur con el 14 y oeste con el 22. ¿Qué propones?',
      answers: ['La puerta de mi cliente', 'Sur', 'Oeste'],
    },
    {
      atMs: 175_000,
      cue: 'Corta la luz de algunos nodos. Sus intentos se pierden. Sus promesas y sus puertas están en disco.',
      faultType: 'power-cut',
    },
    {
      atMs: 210_000,
      cue: 'Haz lento un nodo otra vez. Busca un duelo: dos proponentes que se superan con números cada vez mayores.',
      faultType: 'latency',
      question: 'Dos proponentes se superan una y otra vez. ¿Qué puede salir mal?',
      answers: ['Se eligen dos puertas', 'Tarda mucho, quizá para siempre', 'Nada'],
    },
  ],
  questions: [
    {
      question: 'Una promesa de tres trae sur. Los otros dos nodos callan. ¿Por qué debes proponer sur?',
      facts: 'adopt-highest',
      answers: ['Sur está elegida', 'Sur puede estar elegida', 'Sur se pidió primero'],
    },
    {
      question: '¿En qué momento queda elegida una puerta?',
      facts: 'chosen-before-said',
      answers: ['Una mayoría ha prometido', 'Una mayoría ha aceptado un número', 'El proponente se entera'],
    },
    {
      question: 'Se elige norte con el 12. Más tarde se acepta también una propuesta con el 35. ¿Qué puerta lleva?',
      facts: 'agreement',
      answers: ['Norte', 'La que quiere su cliente', 'No se puede saber'],
    },
    {
      question: 'Los sistemas reales eligen un solo proponente. ¿Qué pasa si dos creen serlo?',
      facts: 'tries',
      answers: ['Pueden elegirse dos valores', 'Puede ir lento, pero es seguro', 'Los aceptadores deben parar'],
    },
  ],
  glossary: {
    consenso: 'Los nodos acuerdan un valor, y ya no cambia nunca.',
    proponente: 'Un nodo que pide promesas y luego propone un valor con su número.',
    aceptador: 'Un nodo que promete y acepta. Guarda ambas cosas en disco.',
    'número de propuesta': 'Ordena los intentos. Su última cifra es el asiento, así que dos nodos nunca usan el mismo.',
    promesa: 'Un aceptador no aceptará ningún número menor. Además dice cuál fue la última propuesta que aceptó.',
    elegida: 'Aceptada por una mayoría con un mismo número. Puede ser cierto antes de que ningún nodo lo sepa.',
    'duelo de proponentes':
      'Cada uno supera al otro con un número mayor antes de que acabe. Cuesta tiempo, nunca seguridad.',
  },
}
