import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'Uno de vosotros es el banco, los demás son cajas. Un cliente quiere pagar, y una caja envía el cobro al banco. A menudo la caja no oye nada. ¿Se perdió el cobro, o la respuesta? Cada compra debe pagarse exactamente una vez. Y cada nuevo intento alarga la cola del banco.',
  ruleCard: {
    title: 'Reglas de la tienda',
    rules: [
      {
        strong: 'Las cajas envían al menos una vez.',
        rest: 'Tras un silencio reintentan, con la misma clave de idempotencia.',
      },
      { strong: 'El banco anota como máximo una vez.', rest: 'Busca cada clave en su libro.' },
      { strong: 'Di «pagado»', rest: 'solo cuando el banco haya dicho «anotado».' },
      {
        strong: 'Espera creciente:',
        rest: time => `una caja espera ${time('firstWaitMs')}, y luego el doble cada vez.`,
      },
      { strong: 'Contrapresión:', rest: 'el banco deja esperar a seis cartas, y dice «ocupado» a las demás.' },
    ],
  },
  roles: {
    till: {
      name: 'Caja',
      description: 'Eres una caja: cobra cada compra una sola vez, aunque el banco calle.',
      ruleCard: {
        title: 'Reglas de la caja',
        rules: [
          { strong: 'La compra es la clave de idempotencia,', rest: 'como c2-7. Úsala en cada intento.' },
          { strong: 'Di «pagado»', rest: 'solo cuando el banco haya dicho «anotado».' },
          { strong: 'Nunca digas «no cobrado»', rest: 'si ya salió un cobro.' },
          {
            strong: 'Espera creciente:',
            rest: time => `reintenta a los ${time('firstWaitMs')}, y luego espera el doble cada vez.`,
          },
          { strong: 'Tras «ocupado»,', rest: 'empieza tu espera de nuevo.' },
        ],
      },
    },
    bank: {
      name: 'Banco',
      description: 'Eres el banco: anota cada clave una sola vez, y mantén corta tu cola.',
      ruleCard: {
        title: 'Reglas del banco',
        rules: [
          { strong: '¿Una clave nueva? Anótala,', rest: 'aunque cliente e importe sean los mismos.' },
          { strong: '¿Una clave de tu libro?', rest: 'Solo repite «anotado».' },
          { strong: 'Contrapresión:', rest: 'caben seis cartas. Di «ocupado» a las demás, o si la clave ya espera.' },
          { strong: time => `La mesa tarda ${time('deskMs')}`, rest: 'por carta, también con las repetidas.' },
          { strong: 'Una caída vacía la cola.', rest: 'El libro está en el disco.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 1_000,
      cue: 'Que la red copie algunos cobros. Ninguna caja ha reintentado, y aun así llegan dos veces.',
      faultType: 'duplicate',
    },
    {
      atMs: 8_000,
      cue: 'Pierde las primeras respuestas del banco. Pronto las cajas deberán decidir.',
      faultType: 'one-way',
    },
    {
      atMs: 24_000,
      cue: 'Pierde tres mensajes de cada diez. Que una caja lea en voz alta sus tres historias.',
      faultType: 'loss',
      question: 'Una caja no oye nada. ¿Se ha movido el dinero?',
      answers: ['Sí', 'No se ha movido', 'La caja no puede saberlo'],
    },
    {
      atMs: 100_000,
      cue: 'Retén todos los cobros y suéltalos de golpe. Ahora cada reintento también está en la cola.',
      faultType: 'hold',
      question: 'La cola está llena. ¿Qué ayuda más?',
      answers: ['Una cola más larga', 'Reintentar antes', 'Decir «ocupado» y esperar más'],
    },
    {
      atMs: 185_000,
      cue: 'Pierde solo las respuestas del banco. Anota, y ninguna caja se entera.',
      faultType: 'one-way',
    },
    {
      atMs: 196_000,
      cue: 'Haz caer el banco. Los reintentos llegan cuando vuelve.',
      faultType: 'crash',
      question: '¿Dónde debe guardar el banco las claves que ha anotado?',
      answers: ['En memoria', 'En disco, con la anotación', 'Las guardan las cajas'],
    },
    {
      atMs: 245_000,
      cue: 'Pierde todos los cobros de una caja. Una real tiene un disyuntor: tras muchos fallos deja de llamar un rato.',
      faultType: 'one-way',
    },
  ],
  questions: [
    {
      question: 'Una caja reintenta hasta oír «anotado». ¿Cuántas veces llega su cobro?',
      facts: 'no-lost-payment',
      answers: ['Como máximo una vez', 'Al menos una vez', 'Exactamente una vez'],
    },
    {
      question: 'Un cliente vuelve a otra caja. ¿Qué clave evita que pague dos veces?',
      facts: 'no-double-charge',
      answers: ['Una por intento', 'Una por caja', 'Una por compra', 'Cliente e importe'],
    },
    {
      question: 'El banco va lento, y cada reintento alarga su cola. ¿Qué hace entonces el disyuntor de una caja?',
      facts: 'charges',
      answers: ['Reintenta antes', 'Deja de llamar un rato', 'Crea una clave nueva'],
    },
    {
      question:
        'Kafka numera los mensajes de cada productor y descarta un número que ya vio. ¿Qué ocurre exactamente una vez?',
      facts: 'no-double-charge',
      answers: ['El envío', 'La llegada', 'La escritura en su registro', 'Un correo que envía un consumidor'],
    },
    {
      question:
        'Dynamo guarda ambas versiones de un carrito y las une: «añade el gorro» puede llegar dos veces. ¿Por qué necesita claves un banco?',
      facts: 'no-double-charge',
      answers: ['Su red es peor', 'Pagar 40 dos veces no es como una', 'Tiene más clientes'],
    },
  ],
  glossary: {
    'clave de idempotencia': 'El nombre de un trabajo. Es el mismo en cada intento, y así se ve una repetición.',
    idempotente: 'Hacerlo dos veces tiene el mismo efecto que hacerlo una.',
    'al menos una vez': 'Enviar hasta tener respuesta. Nada se pierde, pero puede llegar dos veces.',
    'como máximo una vez': 'No hacerlo nunca por segunda vez. Nada se duplica, pero puede perderse.',
    'exactamente una vez':
      'Enviado al menos una vez, anotado como máximo una. El mensaje puede repetirse; su efecto, no.',
    'espera creciente':
      'Esperar más antes de cada intento (backoff). Los sistemas reales añaden algo de azar, para no coincidir.',
    contrapresión: 'Un receptor ocupado pide a quienes le envían que vayan más despacio (backpressure).',
    disyuntor: 'Tras muchos fallos se deja de llamar un rato. Luego pasa una llamada de prueba (circuit breaker).',
  },
}
