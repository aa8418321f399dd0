# Spanish: the words that show whether two sums are the same money. Keys: extractors/languages/word-lists/repeat-words.ts.
awards: [oferta*, presupuesto de, contrato*, adjudic*, subvenci*, donaci*]
instalments: [anticipo*, pago (parcial|final|a cuenta), (primer|segundo|último) (pago|plazo), resto, certificación de obra]
confirming: [ratific*, confirm*, firmar, firma, formaliz*]
completing: [recepción (definitiva|de las obras|de la obra)]
recurring: [salario*, sueldo*, nómina*, alquiler*, suscripci*, mensual*]
purposes: [para]
