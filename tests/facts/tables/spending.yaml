# The format is described in ../item-facts.ts.
- topic: What a total covers
  cases:
    - en: |-
        Resolved that the following payments be approved:
        Cheque Payee Amount
        Cancelled cheque
        Mowing £40.00
        Printing £9.50
        Total £49.50
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: |-
        Mowing £40.00
        Transfer to savings account £500.00
        Printing £9.50
        Total £549.50
        Resolved that the payments be approved.
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: |-
        Resolved that the following payments be approved:
        Mowing £40.00
        Transfer to reserves £500.00
        Audit fee £9.50
        Total £549.50
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: |-
        Mowing £40.00
        Total £40.00
        Resolved that the payments be approved.
      expenditure: "40"
      unknownAmounts: "-"
    - en: |-
        Scouts £25.00
        Guides £25.00
        Total Heating £12.00
        Mowing £37.00
        Resolved that the payments be approved.
      expenditure: "25 | 25 | 12 | 37"
      unknownAmounts: "-"
    - en: |-
        Mowing £40.00
        Printing £10.00
        Subtotal £50.00
        Water £7.00
        Power £8.00
        Subtotal £15.00
        Total £65.00
        Resolved that the payments be approved.
      expenditure: "40 | 10 | 7 | 8"
      unknownAmounts: "-"
    - en: |-
        Payments:
        Mowing £40.00
        Printing £9.50
        Receipts:
        Precept £900.00
        Allotments £60.00
        Resolved that the payments be approved.
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: Resolved to transfer up to £5,000 to the deposit account.
      expenditure: "-"
      unknownAmounts: "-"
    - en: Resolved to pay the town clerk £300 and transfer £900 to reserves.
      expenditure: "300"
      unknownAmounts: "-"
    - en: Resolved to transfer £900 to reserves and pay the clerk £300.
      expenditure: "300"
      unknownAmounts: "-"
    - en: Resolved to pay the mowing firm £300 by bank transfer.
      expenditure: "300"
      unknownAmounts: "-"
    - en: Resolved to submit a grant application to the Harbour Grant for £4,000.
      expenditure: "-"
      unknownAmounts: "-"
    - en: Resolved that the matter of the £700 be settled by the clerk.
      expenditure: "-"
      unknownAmounts: "700"
    - da: Det blev besluttet at overføre anlægsbevillingen på 500.000 kr. til 2022.
      expenditure: "-"
      unknownAmounts: "500000"
    - da: Det blev besluttet at omplacere 50.000 kr. til vejkontoen.
      expenditure: "-"
      unknownAmounts: "-"
    - da: Der bevilges 50.000 kr., som overføres fra puljen.
      expenditure: "50000"
      unknownAmounts: "-"
    - da: |-
        Bestyrelsen godkendte følgende betalinger:
        Maling 400 kr.
        Overførsel til opsparing 5.000 kr.
        Porto 90 kr.
        I alt 5.490 kr.
      expenditure: "400 | 90"
      unknownAmounts: "-"
    - de: Der Gemeinderat beschließt die Umbuchung von 5.000 Euro für den Hafen.
      expenditure: "-"
      unknownAmounts: "-"
    - de: |-
        Der Gemeinderat genehmigt folgende Rechnungen:
        Farbe 400 Euro
        Porto 90 Euro
        Summe 490 Euro
      expenditure: "400 | 90"
      unknownAmounts: "-"
    - sv: |-
        Styrelsen beslutar att godkänna följande betalningar:
        Färg 400 kr
        Porto 90 kr
        Summa 490 kr
      expenditure: "400 | 90"
      unknownAmounts: "-"
    - no: Styret vedtok å omdisponere kr 12 000 til kjøp av båt.
      expenditure: "-"
      unknownAmounts: "-"
    - nl: De raad besluit € 4.000 over te hevelen naar de reserve.
      expenditure: "-"
      unknownAmounts: "-"
    - fr: Le conseil approuve un virement de crédits de 5 000 euros.
      expenditure: "-"
      unknownAmounts: "-"
    - es: Se aprueba la transferencia de crédito de 9.000 euros.
      expenditure: "-"
      unknownAmounts: "-"
    - pt: Foi aprovada a transferência entre contas de 300 euros.
      expenditure: "-"
      unknownAmounts: "-"
    - fi: Hallitus hyväksyi määrärahasiirron 500 euroa.
      expenditure: "-"
      unknownAmounts: "-"
    - da: |-
        !Beslutning
        Der bevilges følgende tilskud:
        - Koret 500 kr.
        - Roklubben 120 kr.
        - Spejderne 350 kr.
        - Teatret 150 kr.
        - Museet 500 kr.
        - Skakklubben 90 kr.
        - Biografen 70 kr.
        - Orkestret 45 kr.
      expenditure: "500 | 120 | 350 | 150 | 500 | 90 | 70 | 45"
